// SPDX-License-Identifier: GPL-3.0-or-later
#include "web/teaching/teaching.h"

namespace lockstep::web {

void extendEngine(Extension engine) {
    addPresenting(engine);
    addExports(engine);
    addFigures(engine);
    addSavedFigures(engine);
    addCompare(engine);
    addOwnFiles(engine);
    addMaterials(engine);
}

}  // namespace lockstep::web
