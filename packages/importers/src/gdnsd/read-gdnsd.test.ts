import { parse } from 'yaml'
import { type Imported, imported } from '../testing/imported.ts'

const SOA = '@ SOA ns1 hostmaster 1 7200 1800 86400 60\n@ NS ns1\nns1 A 192.0.2.53\n'

const gdnsd = (config: string, zone = '', files: Readonly<Record<string, string>> = {}): Promise<Imported> =>
  imported('gdnsd', { config, 'zones/example.com': `${SOA}${zone}`, ...files })

test('a whole installation becomes a readable configuration with the comments of the source', async () => {
  const config = `
options => { listen => 192.0.2.53, zones_default_ttl => 3600, udp_threads => 4, lock_mem => true }
service_types => {
  # The load balancers know when they are in trouble.
  web => { plugin => http_status, url_path => /healthz, vhost => www.example.com, interval => 5, up_thresh => 5, down_thresh => 3, ok_thresh => 1, timeout => 2 }
}
plugins => {
  multifo => {
    # Everything that is not a shop.
    static-sites => { service_types => web, lb1 => 192.0.2.10, lb2 => 192.0.2.11 # new rack
    }
  }
  geoip => {
    maps => {
      world => {
        datacenters => [fra, iad]
        map => {
          EU => [fra, iad]
          BR => [iad] # no contract in Europe
        }
        nets => { 10.0.0.0/8 => fra } # office
      }
    }
    resources => { shop => { map => world, service_types => web, dcmap => { fra => [192.0.2.1, 192.0.2.2], iad => 198.51.100.1 } } }
  }
}
`.replace('BR =>', 'SA =>')
  const zone =
    '; Mail\n@ MX 10 mail\nmail A 192.0.2.25\n;; The shop\nwww 300/30 DYNA geoip!shop ; moves in May\ndocs 60 DYNA multifo!static-sites\n'
  const { yaml, files, findings } = await gdnsd(config, zone)
  expect(findings).toEqual([])
  expect(yaml).toBe(`listen: [192.0.2.53:53]

sites:
  fra: {}
  iad: {}
  main: {}

checks:
  # The load balancers know when they are in trouble.
  web:
    type: http
    path: /healthz
    host: www.example.com
    expect: { status: [200] }
    interval: 5s
    timeout: 2s
    rise: 5
    fall: 3
    keep_connection: off
    when_unreliable: note
    vantages: reached

services:
  shop:
    policy:
      - geo:
          areas:
            continent:SA: [iad] # no contract in Europe
            10.0.0.0/8: [fra]
            default: [fra, iad]
          fence: true
    checks: [web]
    ttl: { max: 5m, min: 30s }
    pools:
      fra: [192.0.2.1, 192.0.2.2]
      iad: [198.51.100.1]
  # Everything that is not a shop.
  static-sites:
    policy: all
    checks: [web]
    ttl: 1m
    pools:
      main:
        - 192.0.2.10 # lb1
        - 192.0.2.11 # lb2: new rack

zones:
  example.com:
    records: zones/example.com.zone
    steer:
      # The shop
      www: shop # moves in May
      docs: static-sites
`)
  expect(files['zones/example.com.zone']).toBe(`$TTL 3600
${SOA}; Mail
@ MX 10 mail
mail A 192.0.2.25
`)
})

describe('resources', () => {
  /** The service that a resource is converted to. */
  const serviceOf = async (plugin: string, body: string, rest = ''): Promise<object> => {
    const { services, findings } = await gdnsd(
      `plugins => { ${plugin} => { ${body} } ${rest} }`,
      `r DYNA ${plugin}!r\n`,
    )
    expect(findings).toEqual([])
    const { ttl: _, ...service } = services['r'] as { ttl: unknown }
    return service
  }

  test.each<[string, string, string, object]>([
    [
      'multifo',
      'is all of its addresses',
      'r => [192.0.2.1, 192.0.2.2]',
      { policy: 'all', pools: { main: ['192.0.2.1', '192.0.2.2'] } },
    ],
    [
      'multifo',
      'of both families is one pool',
      'r => { addrs_v4 => 192.0.2.1, addrs_v6 => 2001:db8::1 }',
      { policy: 'all', pools: { main: ['192.0.2.1', '2001:db8::1'] } },
    ],
    [
      'simplefo',
      'is a failover',
      'r => { primary => 192.0.2.1, secondary => 192.0.2.2 }',
      { policy: 'failover', pools: { primary: ['192.0.2.1'], secondary: ['192.0.2.2'] } },
    ],
    [
      'weighted',
      'draws one by weight',
      'r => { a => [192.0.2.1, 30], b => [192.0.2.2, 10] }',
      {
        policy: 'weighted',
        pools: {
          main: [
            { address: '192.0.2.1', weight: 30 },
            { address: '192.0.2.2', weight: 10 },
          ],
        },
      },
    ],
    [
      'weighted',
      'draws one of its cnames by weight',
      'r => { cnames => { a => [a.example.net., 99], b => [b.example.net., 15] } }',
      {
        policy: 'weighted',
        pools: {
          main: [
            { cname: 'a.example.net.', weight: 99 },
            { cname: 'b.example.net.', weight: 15 },
          ],
        },
      },
    ],
    [
      'weighted',
      'of both families has weights for each',
      'r => { addrs_v4 => { a => [192.0.2.1, 1048575], b => [192.0.2.2, 104857] }, addrs_v6 => { a => [2001:db8::1, 5] } }',
      {
        policy: 'weighted',
        pools: {
          main: [{ address: '192.0.2.1', weight: 65535 }, { address: '192.0.2.2', weight: 6553 }, '2001:db8::1'],
        },
      },
    ],
    [
      'weighted',
      'with multi and equal weights is all of them',
      'r => { multi => true, a => [192.0.2.1, 5], b => [192.0.2.2, 5] }',
      { policy: 'all', pools: { main: ['192.0.2.1', '192.0.2.2'] } },
    ],
    [
      'weighted',
      'with multi and groups is one address of each group',
      'r => { multi => true, rack1 => { a => [192.0.2.1, 1], b => [192.0.2.2, 1] }, rack2 => { c => [192.0.2.3, 2] } }',
      {
        policy: 'weighted',
        answers: 2,
        distinct_by: 'site',
        pools: { rack1: ['192.0.2.1', '192.0.2.2'], rack2: ['192.0.2.3'] },
      },
    ],
    ['static', 'is one address', 'r => 192.0.2.1', { policy: 'all', pools: { main: ['192.0.2.1'] } }],
    [
      'metafo',
      'is a failover over datacenters',
      'resources => { r => { datacenters => [fra, iad], dcmap => { iad => 192.0.2.2, fra => 192.0.2.1 } } }',
      { policy: 'failover', pools: { fra: ['192.0.2.1'], iad: ['192.0.2.2'] } },
    ],
    [
      'metafo',
      'of one datacenter has no choice to make',
      'resources => { r => { datacenters => [fra], dcmap => { fra => [192.0.2.1, 192.0.2.2] } } }',
      { policy: 'all', pools: { fra: ['192.0.2.1', '192.0.2.2'] } },
    ],
    [
      'geoip',
      'by coordinates is the nearest site',
      'maps => { m => { datacenters => [fra, iad], auto_dc_coords => { fra => [50.1, 8.7], iad => [39, -77.5] } } } resources => { r => { map => m, dcmap => { fra => 192.0.2.1, iad => 192.0.2.2 } } }',
      { policy: [{ nearest: { distance: 'great_circle' } }], pools: { fra: ['192.0.2.1'], iad: ['192.0.2.2'] } },
    ],
    [
      'geoip',
      'whose map sends all clients to one datacenter has no areas',
      'maps => { m => { datacenters => fra, nets => { 10.0.0.0/8 => fra } } } resources => { r => { map => m, dcmap => { fra => 192.0.2.1 } } }',
      { policy: 'all', pools: { fra: ['192.0.2.1'] } },
    ],
  ])('%s %s', async (plugin, _, body, service) => {
    expect(await serviceOf(plugin, body)).toEqual(service)
  })

  test('groups keep their shares when their weights add up to more than 65,535', async () => {
    const groups =
      'big => { a => [192.0.2.1, 70000], b => [192.0.2.2, 70000] }, small => { c => [192.0.2.3, 100], d => [192.0.2.4, 100] }, one => { e => [192.0.2.5, 14000] }'
    const { services, findings } = await gdnsd(
      `plugins => { weighted => { r => { ${groups} } } }`,
      'r DYNA weighted!r\n',
    )
    expect(findings).toEqual([])
    expect(services).toMatchObject({
      r: {
        pools: {
          big: { service: 'r-big', weight: 65_535 },
          small: { service: 'r-small', weight: 94 },
          one: [{ address: '192.0.2.5', weight: 6554 }],
        },
      },
    })
  })

  test('resources that share a resource share its service', async () => {
    const resources = 'a => { datacenters => [x, y], dcmap => { x => %simplefo!w, y => 192.0.2.8 } }'
    const config = `plugins => { simplefo => { w => { primary => 192.0.2.1, secondary => 192.0.2.2 } } metafo => { resources => { ${resources}, ${resources.replace('a =>', 'b =>').replace('2.8', '2.7')} } } }`
    const { services } = await gdnsd(config, 'a DYNA metafo!a\nb DYNA metafo!b\n')
    expect(Object.keys(services)).toEqual(['w', 'a', 'b'])
    expect(services).toMatchObject({ a: { pools: { x: { service: 'w' } } }, b: { pools: { x: { service: 'w' } } } })
  })

  test('resources that no zone uses are imported too', async () => {
    const { services, steer } = await gdnsd('plugins => { multifo => { spare => 192.0.2.1 } }')
    expect([Object.keys(services), steer]).toEqual([['spare'], {}])
  })

  test('answer a datacenter alone where a zone names it, and nobody where the plugin is null', async () => {
    const config =
      'plugins => { metafo => { resources => { m => { datacenters => [a, b], dcmap => { a => 192.0.2.1, b => 192.0.2.2 } } } } }'
    const { services, steer } = await gdnsd(config, 'm-b DYNA metafo!m/b\nn DYNA null\nme DYNA reflect!best\n')
    expect(services).toMatchObject({
      'm-b': { pools: { b: ['192.0.2.2'] } },
      null: { pools: { main: ['0.0.0.0', '::'] } },
    })
    expect(steer).toEqual({ 'm-b': 'm-b', n: 'null', me: 'whoami' })
  })
})

test.each<[string, string, string]>([
  [
    'tcp_connect',
    'port => 25',
    'type: tcp, port: 25, interval: 10s, timeout: 5s, rise: 20, fall: 10, tolerant: 10, COUNTED',
  ],
  ['extfile', 'file => states', 'type: push, ttl: 7d'],
  [
    'extmon',
    'cmd => [/bin/check, "%%ITEM%%"], direct => true',
    'type: command, command: [t.sh], interval: 10s, timeout: 5s, rise: 1, fall: 1, COUNTED',
  ],
])('a service type of the plugin %s is a check', async (plugin, keys, check) => {
  const config = `service_types => { t => { plugin => ${plugin}, ${keys} } } plugins => { multifo => { r => { service_types => t, a => 192.0.2.1 } } }`
  const { checks, files } = await gdnsd(config)
  expect(checks['t']).toEqual(parse(`{ ${check.replace('COUNTED', 'when_unreliable: note, vantages: reached')} }`))
  if (plugin === 'extmon') expect(files['local/t.sh']).toBe('#!/bin/sh\n/bin/check "$WINDROSE_ENDPOINT" || exit 2\n')
})

describe('zones', () => {
  test('keep their text, but names, numbers and strings with gdnsd syntax are converted', async () => {
    const zone = `$INCLUDE inc/hosts sub\nlong TXT "${'x'.repeat(256)}"\nlow 1 A 192.0.2.1\nwww DYNA null\n TXT "orphan"\n`
    const { files } = await gdnsd('', zone, {
      'zones/inc/hosts': '; in a file of its own\na A 192.0.2.2\nb CNAME c.@Z\n@F MX 1 a\n',
    })
    expect(files['zones/example.com.zone']).toBe(`$TTL 86400
${SOA}$ORIGIN sub.example.com.
; in a file of its own
a A 192.0.2.2
b CNAME c.example.com.
sub.example.com. MX 1 a
$ORIGIN example.com.
long TXT "${'x'.repeat(255)}" "x"
low 5 A 192.0.2.1
www.example.com. TXT "orphan"
`)
  })

  test('owners and rdata of digits stay as they are', async () => {
    const zone = '1 PTR gw\n007 PTR 1\n008 60 PTR 007\n_25._tcp TYPE52 \\# 4 030101 ab\n'
    const { files, findings } = await gdnsd('', zone)
    expect(findings).toEqual([])
    expect(files['zones/example.com.zone']).toBe(`$TTL 86400\n${SOA}${zone}`)
  })

  test('a file that begins without an owner begins with its origin', async () => {
    const { files } = await imported('gdnsd', {
      config: '',
      'zones/example.com': ` ${SOA.slice(2)}$INCLUDE more sub\n`,
      'zones/more': ' TXT "text"\n',
    })
    const zone = files['zones/example.com.zone']
    expect(zone).toContain('example.com. SOA ns1')
    expect(zone).toContain('sub.example.com. TXT "text"')
  })

  test('every TTL is within min_ttl and max_ttl', async () => {
    const zone =
      'a A 192.0.2.1\n$TTL 1\nb A 192.0.2.2\nc 9s CAA 0 issue "example.net"\nd 2h A 192.0.2.4\ne 1m A 192.0.2.5\n'
    const { files } = await gdnsd('options => { min_ttl => 10, max_ttl => 3600 }', zone)
    const kept = zone.replace('$TTL 1\n', '$TTL 10\n').replace('9s', '10').replace('2h', '3600')
    expect(files['zones/example.com.zone']).toBe(`$TTL 3600\n${SOA}${kept}`)
  })

  test('zones are named like their files', async () => {
    const { files } = await imported('gdnsd', {
      config: '',
      'zones/ROOT_ZONE': SOA,
      'zones/0@25.2.0.192.in-addr.arpa': SOA,
    })
    expect(Object.keys(files)).toEqual(['zones/0%2f25.2.0.192.in-addr.arpa.zone', 'zones/root.zone'])
  })
})

test.each<[string, string, string, string]>([
  [
    'a resource that is not there',
    '',
    'x DYNA multifo!gone',
    'zones/example.com:4 left out: there is no resource multifo!gone',
  ],
  ['a record that windrose does not read', '', 'x A 192.0.2', 'zones/example.com:4 left out: x A 192.0.2: '],
  ['a file that is not there', '$include{gone}', '', 'config:1 left out: cannot read gone: no such file'],
  [
    'a draw of its own for each address',
    'plugins => { weighted => { w => { multi => true, a => [192.0.2.1, 5], b => [192.0.2.2, 6] } } }',
    '',
    'config:1 changed: w: windrose cannot include each address with a probability of its own',
  ],
  [
    'an area that no database knows',
    'plugins => { geoip => { maps => { m => { datacenters => [a, b], nets => { 10.0.0.0/8 => [] } } } resources => { r => { map => m, dcmap => { a => 192.0.2.1, b => 192.0.2.2 } } } } }',
    '',
    'config:1 changed: the map: clients in 10.0.0.0/8 got no answer',
  ],
  [
    'a plugin without a counterpart',
    'service_types => { t => { plugin => smtp } } plugins => { multifo => { r => { service_types => t, a => 192.0.2.1 } } }',
    '',
    'config:1 left out: t => {...}: windrose has no check like the plugin "smtp"',
  ],
])('%s is listed', async (_, config, zone, finding) => {
  const { findings } = await gdnsd(config, zone)
  expect(findings.filter((text) => text.startsWith(finding))).toHaveLength(1)
})

test('a country listed under a continent that it is not in is left out, as gdnsd never looks for it there', async () => {
  const config = `
plugins => { geoip => {
  maps => { world => { datacenters => [fra, sin], map => { AS => { default => [sin, fra], RU => [fra, sin], CY => [fra, sin] }, EU => sin } } }
  resources => { shop => { map => world, dcmap => { fra => 192.0.2.1, sin => 192.0.2.2 } } }
} }`
  const { yaml, findings } = await gdnsd(config, 'www 60 DYNA geoip!shop\n')
  expect(yaml).not.toContain('country:RU')
  expect(yaml).toContain('country:CY: [fra, sin]')
  expect(findings).toEqual([
    'config:3 left out: RU => [fra, sin]: gdnsd never uses it, because RU is not in continent:AS',
  ])
})

test('a missing database is reported once', async () => {
  const map = (name: string): string =>
    `${name} => { geoip2_db => /nowhere/Country.mmdb, datacenters => fra, map => { default => fra } }`
  const config = `
plugins => { geoip => { maps => { ${map('one')}, ${map('two')} }
  resources => { shop => { map => one, dcmap => { fra => 192.0.2.1 } } } } }`
  const files = { config, 'zones/example.com': `${SOA}www 60 DYNA geoip!shop\n` }
  const { findings } = await imported('gdnsd', files, { databases: [] })
  expect(findings).toEqual([expect.stringContaining('/nowhere/Country.mmdb is not here: clients are located by')])
})
