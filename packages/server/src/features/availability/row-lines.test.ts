import assert from 'node:assert/strict'
import fc from 'fast-check'
import { printRow, readRow, serviceOfLine } from './row-lines.ts'

const DAY = Date.parse('2026-03-09')
const [name, ms] = [fc.stringMatching(/^[\w.*-]{1,20}$/), fc.nat(86_400_000)]
const listOf = (...fields) => fc.array(fc.tuple(...fields), { maxLength: 3 })
const sites = fc.uniqueArray(fc.tuple(name, ms, ms), { selector: ([site]) => site, maxLength: 3 })
const losses = listOf(fc.option(name), fc.option(name), fc.nat(86_400), fc.nat(86_400), ms)
const anyLine = fc.tuple(name, fc.option(name), fc.tuple(ms, ms, ms, ms), sites, losses).map(JSON.stringify)

test('reading and printing a line does not change it', () => {
  fc.assert(
    fc.property(anyLine, (line) => {
      const row = readRow(line, DAY)
      assert.deepEqual([printRow(row, DAY), serviceOfLine(line)], [line, row.service])
    }),
  )
})

test('a line with any value replaced is refused, or has only numbers that a report can print', () => {
  fc.assert(
    fc.property(anyLine, fc.nat(30), fc.oneof(fc.json(), fc.string()), (line, position, other) => {
      let i = 0
      const changed = line.replace(/[^,[\]]+/g, (value) => (i++ === position ? other : value))
      const { sites = new Map(), losses = [], ...totals } = readRow(changed, DAY)?.tally ?? {}
      const times = losses.map(({ from, to, lostMs }) => [+new Date(from), +new Date(to), lostMs])
      const numbers = [totals, ...sites.values(), ...times].flatMap(Object.values)
      assert.ok(numbers.every((number) => Number.isFinite(number) && number >= 0))
    }),
  )
})

test('fields that a later release has added are skipped', () => {
  expect(readRow('["web",null,[9,1,0,0,5],[["fra",9,2,5]],[],{}]', DAY).tally).toMatchObject({ lostMs: 1 })
})
