// Node must load this library itself: it declares a global that the sandbox of the tests has too.
const { createRequire } = require('node:vm').runInThisContext('process').getBuiltinModule('node:module')

module.exports = createRequire(__filename)('../../packages/system/node_modules/undici')
