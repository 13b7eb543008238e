// SPDX-License-Identifier: GPL-3.0-or-later
// A small library for nodes that speak Maelstrom's protocol.
//
// A message is an object with the fields src, dest and body. Handlers and timers
// run one at a time, and must not block.
'use strict';

const NOT_SUPPORTED = 10;

const handlers = new Map(); // by message type
const callbacks = new Map(); // by the msg_id that awaits a response
let lastMsgId = 0;
let getState = null;

const node = {
  // These are set when init arrives, before your handlers run.
  name: null, // this node, such as 'n1'
  names: [], // all nodes, in the same order on every node
  peers: [], // all other nodes

  // Calls handler(message) for each message of this type.
  on(type, handler) {
    handlers.set(type, handler);
  },

  // Prints to standard error. Standard output is only for messages.
  log(...values) {
    console.error(...values);
  },

  // Sends a message once. The network may lose it.
  send(dest, body) {
    process.stdout.write(JSON.stringify({ src: node.name, dest, body }) + '\n');
  },

  // Sends a response to a message that has a msg_id.
  reply(request, body) {
    node.send(request.src, { ...body, in_reply_to: request.body.msg_id });
  },

  // Sends a request once, with a new msg_id, and returns the body as sent.
  // Calls onResponse(message) for the first response. If `timeout` milliseconds
  // pass first, calls onTimeout() instead, and ignores any later response.
  rpc(dest, body, onResponse, timeout, onTimeout) {
    const sent = { ...body, msg_id: ++lastMsgId };
    const expire = () => {
      callbacks.delete(sent.msg_id);
      onTimeout?.();
    };
    const timer = timeout === undefined ? null : node.after(timeout, expire);
    callbacks.set(sent.msg_id, (response) => {
      timer?.cancel();
      onResponse?.(response);
    });
    node.send(dest, sent);
    return sent;
  },

  // Calls callback() once. Returns a timer with a cancel() method.
  after(milliseconds, callback) {
    const id = setTimeout(fire, milliseconds, callback);
    return { cancel: () => clearTimeout(id) };
  },

  // Calls callback() repeatedly. Returns a timer with a cancel() method.
  every(milliseconds, callback) {
    const id = setInterval(fire, milliseconds, callback);
    return { cancel: () => clearInterval(id) };
  },

  // Handles messages and timers until standard input closes. After each one,
  // logs the object that state() returns. Lockstep shows it in the diagram.
  run(state) {
    getState = state;
    let unread = '';
    process.stdin.setEncoding('utf8');
    process.stdin.on('end', () => process.exit());
    process.stdin.on('data', (data) => {
      const lines = (unread + data).split('\n');
      unread = lines.pop();
      for (const line of lines) {
        receive(JSON.parse(line));
        logState();
      }
    });
  },
};

function logState() {
  if (getState) process.stderr.write(`state ${JSON.stringify(getState())}\n`);
}

function fire(callback) {
  callback();
  logState();
}

function receive(message) {
  const { body } = message;
  if ('in_reply_to' in body) {
    const callback = callbacks.get(body.in_reply_to);
    callbacks.delete(body.in_reply_to);
    callback?.(message);
  } else if (body.type === 'init') {
    node.name = body.node_id;
    node.names = body.node_ids;
    node.peers = node.names.filter((other) => other !== node.name);
    node.reply(message, { type: 'init_ok' });
    handlers.get('init')?.(message);
  } else if (handlers.has(body.type)) {
    handlers.get(body.type)(message);
  } else {
    const text = `no handler for ${body.type}`;
    node.log(text);
    if ('msg_id' in body) node.reply(message, { type: 'error', code: NOT_SUPPORTED, text });
  }
}

module.exports = node;
