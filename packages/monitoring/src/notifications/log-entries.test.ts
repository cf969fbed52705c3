import { readLogEntries } from './log-entries.ts'

test('malformed entries of sent notifications are dropped, and those with only a status and a time are read', () => {
  const whole = { old: { status: 'down', at: 1 }, new: { status: 'up', at: 2, id: 'fra-1', services: 3 } }
  const malformed = [{ status: 'on' }, { at: '1' }, { id: 1 }, { id: 'x'.repeat(513) }, { alerts: 'web' }]
  for (const fields of malformed) expect(readLogEntries({ ...whole, bad: { ...whole.new, ...fields } })).toEqual(whole)
})
