// Preloaded into windrose. The warm-up of the answering threads costs each start about a second of processor time, and matters only
// under heavy load. This turns it off in their start data, as a server does for a thread that replaces a crashed one.
const { Worker } = require('node:worker_threads')

const { postMessage } = Worker.prototype
Worker.prototype.postMessage = function (message, ...rest) {
  return postMessage.call(this, message?.warmUp === true ? { ...message, warmUp: false } : message, ...rest)
}
