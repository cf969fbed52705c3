// A transform of jest for an ES module that declares a name which jest passes to every module, such as `Buffer`.
const { transformSync } = require('esbuild')

module.exports = {
  process: (source) => ({ code: `(() => {${transformSync(source, { format: 'cjs' }).code}\n})()` }),
}
