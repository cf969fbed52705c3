import { once } from 'node:events'
import { Readable } from 'node:stream'
import fc from 'fast-check'
import { readLines } from './messages.ts'

test('whole lines are read however they are split, and a line that is cut off is dropped', async () => {
  const anyLine = fc.string({ unit: 'grapheme' }).map((text) => JSON.stringify(text))
  await fc.assert(
    fc.property(fc.array(anyLine), anyLine, fc.integer({ min: 1, max: 50 }), async (lines, cutOff, size) => {
      const octets = Buffer.from([...lines, cutOff].join('\n'))
      const socket = new Readable({ read: () => undefined })
      const read: string[] = []
      readLines(socket, (line) => read.push(line))
      await once(socket, 'resume')
      for (let at = 0; at < octets.length; at += size) socket.push(octets.subarray(at, at + size))
      socket.push(null)
      await once(socket, 'close')
      expect(read).toEqual(lines)
    }),
  )
})
