import { gradeDay } from './grade-day.ts'

test.each([
  [null, 0, 0, 'none', 0],
  [1, 25, 0, 'good', 0.25],
  [0.999, 100, 0, 'good', 1],
  [0.99, 100, 0, 'fair', 1],
  [0, 100, 0, 'poor', 1],
  [null, 0, 100, 'announced', 1],
  [1, 90, 10, 'announced', 1],
  [0.9, 90, 10, 'poor', 1],
])(
  'a day with availability %p in %p of 100 s, and %p s announced, is %s',
  (availability, measuredSeconds, announcedSeconds, grade, known) => {
    const noDataSeconds = 100 - measuredSeconds - announcedSeconds
    expect(gradeDay({ lastResortSeconds: 0, availability, measuredSeconds, announcedSeconds, noDataSeconds })).toEqual({
      grade,
      known,
    })
  },
)

test.each([
  [null, 0, 'resort'],
  [1, 40, 'resort'],
  [0.9, 40, 'poor'],
])(
  'a day with availability %p in %p s, and the rest on the last resort, is %s',
  (availability, measuredSeconds, grade) => {
    const day = { availability, measuredSeconds, lastResortSeconds: 100 - measuredSeconds }
    expect(gradeDay({ ...day, announcedSeconds: 0, noDataSeconds: 100 })).toEqual({ grade, known: 0.5 })
  },
)
