import fc from 'fast-check'
import { FrameReader, frameMessage } from './tcp-frames.ts'

test('messages are read unchanged, however the connection divides their octets', async () => {
  await fc.assert(
    fc.property(
      fc.array(fc.uint8Array({ maxLength: 600, size: 'max' })),
      fc.integer({ min: 1, max: 900 }),
      (messages, step) => {
        const octets = Buffer.concat(messages.map(frameMessage))
        const frames = new FrameReader()
        const read = []
        for (let at = 0; at < octets.length; at += step) read.push(...frames.read(octets.subarray(at, at + step)))
        expect(read.map((frame) => [...frame])).toEqual(messages.map((message) => [...message]))
      },
    ),
  )
})
