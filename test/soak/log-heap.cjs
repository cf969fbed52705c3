// Preloaded into windrose. On SIGUSR2, the main thread collects its garbage and logs the size of its heap.
const { getHeapCodeStatistics, getHeapStatistics, setFlagsFromString } = require('node:v8')
const { runInNewContext } = require('node:vm')

process.on('SIGUSR2', () => {
  setFlagsFromString('--expose-gc')
  runInNewContext('gc')()
  // V8 compiles more code the longer a run takes, so a busy machine would seem to leak.
  const heapOctets = getHeapStatistics().used_heap_size - getHeapCodeStatistics().code_and_metadata_size
  console.error(JSON.stringify({ heapOctets }))
})
