# SPDX-License-Identifier: GPL-3.0-or-later
"""Exercise 1: a complete node that returns whatever a client sends it.

    lockstep nodes --workload echo --nodes 3 -- python3 echo.py
"""

import node


@node.on("echo")
def echo(request):
    text = request["body"]["echo"]
    node.reply(request, {"type": "echo_ok", "echo": text})


node.run()
