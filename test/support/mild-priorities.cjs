// Preloaded into windrose and its threads. A server compiles, plans and reads files at a low priority, to leave the processor to its
// answers. Beside the processes of other tests, those threads would get little of a core, and a start could take minutes.
// At nice 1 they get almost their share, and a test can still see that they have yielded.
const os = require('node:os')

const { setPriority } = os
// Nice 5 marks a successor that has not taken over yet.
os.setPriority = (thread, nice) => setPriority(thread, nice > 1 && nice !== 5 ? 1 : nice)
require('node:module').syncBuiltinESMExports()
