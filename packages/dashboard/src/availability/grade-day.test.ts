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
    expect(gradeDay({ availability, measuredSeconds, announcedSeconds, noDataSeconds })).toEqual({ grade, known })
  },
)
