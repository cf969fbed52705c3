import { type Name, readName } from '@windrose/dns'
import { linkZones } from '@windrose/zone'
import { compareNameServers } from './compare-servers.ts'

test('serials must be equal, unless each server numbers the zone by itself', () => {
  const zone = { apex: readName('example.') as Name, zones: linkZones([]), signer: undefined }
  const states = [1, 2].map((serial) => ({ host: zone.apex, address: `192.0.2.${serial}`, serial, samples: [] }))
  expect(compareNameServers(zone, states)).toMatchObject([{ message: expect.stringContaining('SOA serials differ') }])
  expect(compareNameServers({ ...zone, hasOwnSerials: true }, states)).toEqual([])
})
