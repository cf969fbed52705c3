import { existsSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { commandIn } from '../peers/windrose.ts'
import { type Client, readClients } from './clients.ts'
import { ALL_SETS, type Company } from './company.ts'
import { type PlacedNetwork, readOperators } from './operators.ts'

/** The options that each part needs. */
const NEEDS = {
  trips: ['data'],
  distance: ['operators'],
  scopes: ['data', 'against'],
  sets: [],
  small: ['against'],
  queries: ['against'],
} as const

export type Part = keyof typeof NEEDS

export const USAGE: string = `Usage: npm run bench -- --nearest OPTIONS

Measures how near the real server's answers are, and what they cost. bench/NEAREST.md says what the files contain.

  --data FOLDER       has probes.csv; repeat it for several. One of them has users.csv
  --operators FOLDER  has CSV files of networks with their places
  --against FOLDER    a built checkout of another version
  --only PART,...     only these parts; default: all that have their options
                        trips     extra round trips; needs --data
                        distance  extra kilometres by operator; needs --operators
                        scopes    ECS scopes of many services; needs --data and --against. --operators adds IPv6
                        sets      the start of many services at their own sites, and at the same sites
                        small     the start of a small server; needs --against
                        queries   processor time of a query; needs --against
  --services N        services with their own three of 20 sites (1000)
  --sample N          how many of these sets the other version gets (30)
  --starts N          starts of each server (sets: 5, small: 9, queries: 3)
`

/** What to measure, with the content of the files. */
export interface Options extends Company {
  readonly parts: readonly Part[]
  readonly clients: readonly Client[]
  readonly networks: readonly PlacedNetwork[]
  readonly against: string | undefined
  readonly starts: number | undefined
}

/** Reads the arguments and the files that they name, relative to `cwd`. Throws if one of them is invalid. */
export function readOptions(args: readonly string[], cwd: string): Options {
  const text = { type: 'string' } as const
  const { values } = parseArgs({
    args: [...args],
    options: {
      data: { ...text, multiple: true },
      operators: text,
      against: text,
      only: text,
      services: { ...text, default: '1000' },
      sample: { ...text, default: '30' },
      starts: text,
    },
  })
  const count = (key: 'services' | 'sample' | 'starts', min: number, max: number): number => {
    const value = Number(values[key])
    if (Number.isInteger(value) && value >= min && value <= max) return value
    throw new Error(`invalid --${key} "${values[key]}": expected a whole number from ${min} to ${max}`)
  }
  const all = Object.keys(NEEDS) as Part[]
  const lacking = (part: Part) => NEEDS[part].find((key) => values[key] === undefined)
  const parts = (values.only?.split(',') as Part[] | undefined) ?? all.filter((part) => !lacking(part))
  for (const part of parts) {
    if (!all.includes(part)) throw new Error(`there is no part "${part}": expected one of ${all.join(', ')}`)
    if (lacking(part)) throw new Error(`the part ${part} needs --${lacking(part)}`)
  }
  const against = values.against === undefined ? undefined : resolve(cwd, values.against)
  if (against !== undefined && !existsSync(commandIn(against)))
    throw new Error(`found no ${commandIn(against)}: --against expects the folder of a built checkout`)
  const folders = values.data?.map((folder) => resolve(cwd, folder)) ?? []
  const usersFiles = folders.map((folder) => join(folder, 'users.csv'))
  return {
    parts,
    against,
    services: count('services', 2, ALL_SETS.length),
    sample: count('sample', 2, ALL_SETS.length),
    starts: values.starts === undefined ? undefined : count('starts', 1, 99),
    clients: folders.length === 0 ? [] : readClients(folders, usersFiles.find(existsSync) ?? usersFiles[0]!),
    networks: values.operators === undefined ? [] : readOperators(resolve(cwd, values.operators)),
  }
}
