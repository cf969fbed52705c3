import { fstatSync } from 'node:fs'
import pino from 'pino'
import { isJournal, withPriority } from './journal.ts'

test('in the journal every line of the log has its priority', () => {
  const lines: string[] = []
  const log = pino(
    { base: null, formatters: { level: (label) => ({ level: label }) } },
    withPriority({ write: (line) => lines.push(line) }),
  )
  log.info('answering')
  log.warn('one store lost')
  log.error('no healthy endpoints')
  expect(lines.map((line) => line.slice(0, 4))).toEqual(['<6>{', '<4>{', '<3>{'])
})

test('a log that goes elsewhere than the journal is recognized, though a parent wrote to the journal', () => {
  const { dev, ino } = fstatSync(2)
  expect(isJournal(2, { JOURNAL_STREAM: `${dev}:${ino}` })).toBe(true)
  expect(isJournal(2, { JOURNAL_STREAM: `${dev}:${ino + 1}` })).toBe(false)
  expect(isJournal(2, {})).toBe(false)
})
