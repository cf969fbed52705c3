import { healthCell, Verdict } from '@windrose/steering'
import { underOverride } from '../verdicts/endpoint-cell.ts'
import { comparedBits } from './comparable-cells.ts'

test.each([
  [undefined, 0b101],
  [25, 0b001],
])("servers compare a team's drain with the percentage %s by a number that never changes", (percent, bits) => {
  const drain = { action: 'drain', percent, author: 'ci (team shop)', target: { kind: 'service', service: 'shop' } }
  expect(comparedBits(underOverride(healthCell(Verdict.up, 0, 10), drain))).toBe(bits)
})
