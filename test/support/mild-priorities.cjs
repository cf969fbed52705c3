// Preloaded into windrose and its threads. A server compiles, plans and reads files at nice 10 or more, to leave the processor to its
// answers. Beside the processes of other tests, those threads would get a hundredth of a core, and a start would take minutes.
// At nice 1 they get almost their share, and a test can still see that they have yielded.
const os = require('node:os')

const { setPriority } = os
os.setPriority = (thread, nice) => setPriority(thread, nice >= 10 ? 1 : nice)
require('node:module').syncBuiltinESMExports()
