// SPDX-License-Identifier: GPL-3.0-or-later
// Solution 4: a backup never answers a read from its own replica.
'use strict';

const node = require('./node.js');

const PRIMARY_TIMEOUT = 1000; // milliseconds

// Maelstrom's error codes. TIMEOUT means that the request may have taken effect,
// and the others mean that it did not.
const TIMEOUT = 0;
const UNAVAILABLE = 11;
const KEY_DOES_NOT_EXIST = 20;
const PRECONDITION_FAILED = 22;

const values = new Map(); // by key
const versions = new Map(); // by key: how many updates the primary has applied

function primary() {
  return node.names[0];
}

function error(code, text) {
  return { type: 'error', code, text };
}

// Applies a read, write or cas, and returns the body of the response.
function execute(body) {
  const { type, key } = body;
  if (type !== 'write' && !values.has(key)) {
    return error(KEY_DOES_NOT_EXIST, 'key does not exist');
  }
  if (type === 'read') return { type: 'read_ok', value: values.get(key) };
  if (type === 'cas' && values.get(key) !== body.from) {
    return error(PRECONDITION_FAILED, 'the current value is different');
  }
  values.set(key, type === 'cas' ? body.to : body.value);
  versions.set(key, (versions.get(key) ?? 0) + 1);
  return { type: `${type}_ok` };
}

function replicate(key) {
  const update = { key, value: values.get(key), version: versions.get(key) };
  for (const peer of node.peers) node.send(peer, { type: 'replicate', ...update });
}

function forward(request) {
  const { body } = request;
  const onResponse = (response) => node.reply(request, response.body);
  const onTimeout = () => {
    // Our replica may be stale, so a read must fail. An update may have reached
    // the primary, so its outcome is unknown.
    const code = body.type === 'read' ? UNAVAILABLE : TIMEOUT;
    node.reply(request, error(code, 'the primary did not respond'));
  };
  node.rpc(primary(), body, onResponse, PRIMARY_TIMEOUT, onTimeout);
}

function handleRequest(request) {
  if (node.name !== primary()) {
    forward(request);
    return;
  }
  const response = execute(request.body);
  node.reply(request, response);
  if (['write_ok', 'cas_ok'].includes(response.type)) replicate(request.body.key);
}

for (const type of ['read', 'write', 'cas']) node.on(type, handleRequest);

node.on('replicate', (message) => {
  const { key, value, version } = message.body;
  // Updates can arrive out of order.
  if (version > (versions.get(key) ?? 0)) {
    values.set(key, value);
    versions.set(key, version);
  }
});

node.run(() => ({
  role: node.name === primary() ? 'primary' : 'backup',
  ...Object.fromEntries(values),
}));
