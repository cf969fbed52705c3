import { incidentAt, second } from '../../../messages/src/testing/incident.ts'
import { incidentRows } from './incident-rows.ts'

test('an incident has a row for each server that changed its answers, for the caches, and for each site that was full', () => {
  const servers = [
    { server: 'fra/ns1', answersChangedAt: second(14) },
    { server: 'iad/ns1', answersChangedAt: second(15) },
    { server: 'sin/ns1', answersChangedAt: null },
  ]
  const full = [20, 30].map((at) => ({ site: 'iad', since: second(at), until: second(at + 5) }))
  const lasting = incidentAt('fra', { servers, full })
  expect(incidentRows(lasting)).toEqual([
    [
      second(14),
      expect.stringMatching(/^site fra is down for web: no answer in 2 s; /),
      'report: windrose incident show fra-1',
    ],
    [second(14), 'server fra/ns1 reacted to the first failed service at site fra'],
    [second(15), 'server iad/ns1 reacted to the first failed service at site fra'],
    [second(14), 'server sin/ns1 has not changed its answers yet'],
    [second(44), 'last cached answers with site fra expire'],
    [second(20), 'site iad is over capacity'],
    [second(35), 'site iad is within capacity again'],
  ])
  // The site was back before the caches expired.
  expect(incidentRows({ ...lasting, servers: [], full: [], upAt: second(40) }).map(([at]) => at)).toEqual([
    second(14),
    second(40),
  ])
})

test('a site leaves the answers of each service at its own time, and never those of a service without another site', () => {
  const left = Object.entries({ billing: 40, web: 14, api: 16 }).map(([service, at]) => {
    return { service, moved: null, leftAt: second(at) }
  })
  const tax = { service: 'tax', moved: null, leftAt: null, keptAt: second(14), unserved: ['tax'] }
  const rowsOf = (services, to) =>
    incidentRows(incidentAt('fra', { services, servers: [], errors: [{ from: second(4), to }] }))
  const departures = [
    [second(16), 'site fra left the answers of web, api'],
    [second(40), 'site fra left the answers of billing'],
  ]
  expect(rowsOf(left, second(44)).slice(1)).toEqual([
    ...departures,
    [second(44), 'last cached answers with site fra expire'],
  ])
  const [start, ...later] = rowsOf([...left, tax], null)
  expect([start[2], later]).toEqual(['clients of tax had no healthy address', departures])
})

test('clients that were rerouted twice have a row for each time, and the start names no later destination', () => {
  const period = (at, to) => ({ from: second(at), by: 'networks', moved: [{ to, share: 0.25 }] })
  const rerouted = { service: 'web', periods: [period(14, 'ams'), period(35, 'iad')] }
  const services = [{ ...incidentAt().services[0], movedAt: second(35) }]
  const rows = incidentRows(incidentAt('fra', { services, rerouted, servers: [] }))
  expect(rows.slice(0, 3).map(([at, text]) => [at, text])).toEqual([
    [second(14), 'site fra is down for web: no answer in 2 s'],
    [second(14), 'site fra: 25 % of client networks of web rerouted, mostly to ams'],
    [second(35), 'site fra: 25 % of client networks of web rerouted, mostly to iad'],
  ])
})
