// SPDX-License-Identifier: GPL-3.0-or-later
#include "window/export/share_link.h"

#include <QApplication>
#include <QClipboard>
#include <QInputDialog>

#include "window/settings.h"
#include "window/widgets/banner.h"

namespace lockstep::window {

using namespace Qt::StringLiterals;

QString linkTo(const SharedFile& file, const QString& site) {
    constexpr qsizetype maxLinkLength = 64'000;
    // qCompress() puts a length of four bytes before the zlib stream.
    const QByteArray packed = qCompress(QByteArray::fromStdString(file.text)).mid(4);
    const QString link = site.section(u'#', 0, 0) + u"#/"_s + file.route + u'/' +
                         QString::fromLatin1(packed.toBase64(QByteArray::Base64UrlEncoding |
                                                             QByteArray::OmitTrailingEquals)) +
                         file.query;
    return link.size() <= maxLinkLength ? link : QString();
}

void copyLinkTo(const SharedFile& file, Settings& settings, Banner& banner) {
    const QString site =
        QInputDialog::getText(
            banner.window(), QInputDialog::tr("Share as a link"),
            QInputDialog::tr("Links open in the browser version, which Teach › Publish "
                             "creates.\nEnter the address of that site:"),
            QLineEdit::Normal, settings.siteAddress())
            .trimmed();
    if (site.isEmpty()) return;
    settings.setSiteAddress(site);
    const QString link = linkTo(file, site);
    if (link.isEmpty())
        return banner.complain(
            QInputDialog::tr("This is too large for a link. Save it as a file instead."));
    QApplication::clipboard()->setText(link);
    banner.inform(QInputDialog::tr("Copied the link."));
}

}  // namespace lockstep::window
