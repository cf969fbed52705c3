import { serviceHeadline } from '../service/headline.ts'
import { listHarms } from './harms.ts'

const PROBLEMS = [
  { level: 'error', kind: 'requests_failing', subject: 'low', failedShare: 0.28 },
  { level: 'error', kind: 'requests_failing', subject: 'high', failedShare: 0.67 },
  { level: 'error', kind: 'answers_failing', subject: 'dead' },
]

test('the higher failed share is the worse harm', () => {
  expect(listHarms(PROBLEMS).map(({ service }) => service)).toEqual(['dead', 'high', 'low'])
})

test('the page of a service begins with its failed share', () => {
  const service = { service: 'high', sites: [{ site: 'fra', up: 1, down: 0 }], endpoints: [] }
  expect(serviceHeadline(service, String, PROBLEMS)).toEqual({
    heading: 'Some requests to high fail.',
    lead: expect.stringMatching(/^About 67 % /),
  })
})
