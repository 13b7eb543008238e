// SPDX-License-Identifier: GPL-3.0-or-later
// Asks for a practice exam's courses, skills, length and timer, and lists the saved exams.
#pragma once

#include <QCheckBox>
#include <QComboBox>
#include <QLabel>
#include <QPushButton>
#include <QWidget>
#include <string>
#include <vector>

#include "session/study/skill_book.h"
#include "window/learn/skill_list.h"
#include "window/look.h"

namespace lockstep::window {

class ExamSetup final : public QWidget {
    Q_OBJECT

public:
    // Selects `course`, or if that is empty, the courses that the student has started.
    ExamSetup(session::SkillBook& book, const std::string& course, const Look& look);

    session::ExamOptions options() const;

Q_SIGNALS:
    void started();
    void examChosen(const session::StudyAction& action);
    void discarded();
    void syllabusChanged();

private:
    void addUnfinished(const std::vector<session::SetRow>& exams);
    void confirmDiscard(const session::SetRow& exam);
    void describe();
    void listSkills();

    session::SkillBook& book_;
    std::vector<QCheckBox*> courses_;  // each is named after its course's key
    QComboBox* length_ = nullptr;
    QCheckBox* isTimed_ = nullptr;
    QPushButton* skillsToggle_ = nullptr;
    QWidget* skills_ = nullptr;
    QLabel* weakSkills_ = nullptr;
    QLabel* size_ = nullptr;
    QPushButton* start_ = nullptr;
    StudyHandler choose_ = [this](const session::StudyAction& action) {
        Q_EMIT examChosen(action);
    };
};

}  // namespace lockstep::window
