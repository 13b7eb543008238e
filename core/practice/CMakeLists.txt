# SPDX-License-Identifier: GPL-3.0-or-later
# Generates practice problems, and estimates mastery. No Qt.
add_library(lockstep_practice STATIC
  answer_days.cpp answer_days.h
  attempt.cpp attempt.h
  check.cpp check.h
  choices.cpp choices.h
  definition.cpp definition.h
  diagnosis.cpp diagnosis.h
  formula.cpp formula.h
  functions.cpp functions.h
  mastery.cpp mastery.h
  pack_questions.cpp pack_questions.h
  poll.cpp poll.h
  problem.cpp problem.h
  question.cpp question.h
  round.cpp round.h
  scope.cpp scope.h
  selection.cpp selection.h
  source_map.h
  stored_problem.cpp stored_problem.h
  value.cpp value.h
  variant.cpp variant.h
  wrong_answer.cpp wrong_answer.h
  wrong_rule.cpp wrong_rule.h)
target_link_libraries(lockstep_practice
  PUBLIC lockstep_lesson lockstep_options)
lockstep_enable_exceptions(lockstep_practice)
