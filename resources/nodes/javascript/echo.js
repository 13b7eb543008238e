// SPDX-License-Identifier: GPL-3.0-or-later
// Exercise 1: a complete node that returns whatever a client sends it.
//
//     lockstep nodes --workload echo --nodes 3 -- node echo.js
'use strict';

const node = require('./node.js');

node.on('echo', (request) => {
  const text = request.body.echo;
  node.reply(request, { type: 'echo_ok', echo: text });
});

node.run();
