// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/widgets/plain_text.h"

#include <QAbstractItemView>
#include <QApplication>
#include <QHelpEvent>
#include <QLabel>
#include <QMenu>
#include <QPointer>
#include <QTextDocument>
#include <QToolTip>

#include "session/task/task_text.h"

namespace lockstep::window {

using namespace Qt::StringLiterals;

namespace {

// What Qt is about to show there.
QString tipAt(QWidget& widget, QPoint place) {
    if (const auto* menu = qobject_cast<QMenu*>(&widget)) {
        const QAction* action = menu->toolTipsVisible() ? menu->actionAt(place) : nullptr;
        return action ? action->toolTip() : QString();
    }
    const auto* view = qobject_cast<QAbstractItemView*>(widget.parentWidget());
    if (view && view->viewport() == &widget) {
        return view->indexAt(place).data(Qt::ToolTipRole).toString();
    }
    return widget.toolTip();
}

class PlainText final : public QObject {
public:
    using QObject::QObject;

    bool eventFilter(QObject* watched, QEvent* event) override {
        if (event->type() == QEvent::Polish) {
            // Before it is seen for the first time. A tooltip is a label as well, and has been
            // through tipText().
            auto* label = qobject_cast<QLabel*>(watched);
            const bool isOurs = label && label->windowType() != Qt::ToolTip;
            if (isOurs && label->textFormat() == Qt::AutoText) {
                label->setTextFormat(Qt::PlainText);
            }
        } else if (event->type() == QEvent::ToolTip && watched->isWidgetType()) {
            auto& widget = static_cast<QWidget&>(*watched);
            const auto* help = static_cast<QHelpEvent*>(event);
            const QString tip = tipAt(widget, help->pos());
            if (Qt::mightBeRichText(tip)) {
                QToolTip::showText(help->globalPos(), tipText(tip), &widget);
                return true;
            }
        }
        return false;
    }
};

}  // namespace

void keepTextPlain() {
    static QPointer<PlainText> keeper;
    if (keeper || !qApp) return;
    keeper = new PlainText(qApp);
    qApp->installEventFilter(keeper);
}

QString withoutKey(const QString& text) { return QString(text).replace(u'&', u"&&"_s); }

QString tipText(const QString& text) {
    if (!Qt::mightBeRichText(text)) return text;
    return Qt::convertFromPlainText(text, Qt::WhiteSpaceNormal);
}

QString withDecimalPoint(const QString& text) {
    return QString::fromStdString(session::withDecimalPoint(text.toStdString()));
}

}  // namespace lockstep::window
