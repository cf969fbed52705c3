// Preloaded into windrose and its threads. Compilations and plans run at a low priority, so on a busy machine they would take
// minutes, and the command would give up.
require('node:os').setPriority = () => {}
require('node:module').syncBuiltinESMExports()
