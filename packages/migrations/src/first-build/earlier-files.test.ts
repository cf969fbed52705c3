import { TargetState } from '@windrose/health'
import fc from 'fast-check'
import { readPackedVerdict } from './earlier-files.ts'

// From a health.json that the first release wrote.
const UP = Buffer.from('AefEq/aqNAEKc3RhdHVzIDIwMAEFAAMBAAFhBQADAQA=', 'base64')
const DOWN = Buffer.from('AefEq/aqNAESY29ubmVjdGlvbiByZWZ1c2VkAQoBBQEAAAFhCgEFAQAA', 'base64')

test('reads the verdicts that the first release packed', () => {
  expect([UP, DOWN].map(readPackedVerdict)).toEqual([TargetState.up, TargetState.down])
})

test('a state of another version has no verdict', () => {
  expect(readPackedVerdict(Buffer.concat([Buffer.of(2), UP.subarray(1)]))).toBe(TargetState.none)
})

test('a state that is cut off never has the opposite verdict', () => {
  for (let length = 0; length < DOWN.length; length++)
    expect(readPackedVerdict(DOWN.subarray(0, length))).not.toBe(TargetState.up)
})

test('any octets give a verdict or none', async () => {
  await fc.assert(
    fc.property(fc.uint8Array({ maxLength: 300 }), (octets) => {
      expect([TargetState.none, TargetState.up, TargetState.down]).toContain(
        readPackedVerdict(Uint8Array.of(1, ...octets)),
      )
    }),
  )
})
