import fc from 'fast-check'
import { readJsonLines } from './cluster-api.ts'

async function read(chunks) {
  const values = []
  for await (const value of readJsonLines(chunks)) values.push(value)
  return values
}

test('the events of a watch are the same however its text is cut', () =>
  fc.assert(
    fc.asyncProperty(fc.array(fc.json()), fc.integer({ min: 1, max: 50 }), async (lines, size) => {
      const text = lines.map((line) => `${line}\n`).join('')
      const values = await read(text.match(new RegExp(`.{1,${size}}`, 'gs')) ?? [])
      expect(values).toEqual(lines.map((line) => JSON.parse(line)))
    }),
  ))

test('a watch with an invalid, unfinished or endless line fails', async () => {
  await expect(read(['<html>\n'])).rejects.toThrow('not JSON: <html>')
  await expect(read(['{"type":'])).rejects.toThrow('ended within an event')
  await expect(read(Array(17).fill('x'.repeat(1 << 20)))).rejects.toThrow('longer than 16 MiB')
})
