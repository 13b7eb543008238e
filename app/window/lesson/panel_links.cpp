// SPDX-License-Identifier: GPL-3.0-or-later
// Where the links of a lesson lead.
#include <QPushButton>

#include "lesson/link.h"
#include "window/lesson/panel.h"

namespace lockstep::window {

using lesson::LinkKind;
using namespace Qt::StringLiterals;

void LessonPanel::follow(LinkKind kind, const QString& target) {
    if (kind == LinkKind::term) return showTerm(target);
    if (kind == LinkKind::code) {
        Q_EMIT codeAsked(target);
        return;
    }
    if (!session_.hasRun()) return;
    if (kind == LinkKind::act) {
        const QString why = session_.act(target);
        if (!why.isEmpty()) session_.tell(why);
    } else if (kind == LinkKind::show) {
        std::string why;
        const std::string mark = lesson::markOf(target.toStdString(), session_.timeline(), why);
        if (mark.empty()) {
            session_.tell(QString::fromStdString(why));
        } else {
            session_.pointAt({QString::fromStdString(mark)});
        }
    }
}

void LessonPanel::showTerm(const QString& word) {
    const lesson::Term* term = lesson_->findTerm(word.toStdString());
    if (!term) {
        session_.tell(tr("“%1” is not in the glossary.").arg(word));
        return;
    }
    const QString name = QString::fromStdString(term->word);
    termText_->setText(u"<b>"_s + name.toHtmlEscaped() + u"</b> "_s + htmlOf(term->meaning, look_));
    termText_->setAccessibleName(name + u": "_s + plainOf(term->meaning));
    term_->show();
    // Closing it gives the keyboard back to the link.
    QWidget* before = focusWidget();
    termClose_->setFocus();
    connect(
        termClose_, &QPushButton::clicked, before ? before : this,
        [before] {
            if (before) before->setFocus();
        },
        Qt::SingleShotConnection);
}

}  // namespace lockstep::window
