import * as z from 'zod'
import { checksSchema } from './check.ts'
import { guaranteesSchema } from './guarantees.ts'
import { nameSchema, pathSchema, prefixSchema, textSchema } from './name.ts'
import { servicesSchema } from './service.ts'
import { zoneSchema } from './zone.ts'

/** The most teams in a configuration. */
export const TEAMS_MAX = 200
const ENTRIES_MAX = 1000

const grantSchema = z.strictObject({
  names: z
    .array(textSchema)
    .min(1)
    .max(ENTRIES_MAX)
    .describe(
      'The fully qualified DNS names that the team owns. `*.shop.example.com` means every name below `shop.example.com`. Two teams cannot own the same name.',
    ),
  networks: z
    .array(prefixSchema)
    .max(ENTRIES_MAX)
    .prefault([])
    .describe(
      "The networks that the team may use. The team's checks may probe only addresses in these networks, and the team's sources may list only such addresses.",
    ),
  checks: z
    .array(nameSchema)
    .max(ENTRIES_MAX)
    .prefault([])
    .describe(
      'The sensitive checks that the team may use. The administrators define these checks in the top-level `checks`. A check is sensitive if it uses a secret, runs a command, has the type `push`, or reads the load of a site.',
    ),
})

/** The section `teams` of the platform's file. */
export const teamsSchema = z
  .record(nameSchema, grantSchema)
  .refine((teams) => Object.keys(teams).length <= TEAMS_MAX, { error: `more than ${TEAMS_MAX} teams` })
  .optional()
  .describe(
    'The teams that apply files of their own. Under the name of each team, write its grant: the names, networks and checks that the team may use. See docs/how-to/teams.md. Default: none.',
  )

const teamZoneSchema = zoneSchema.pick({ steer: true, templates: true, acme: true }).extend({
  records: pathSchema
    .optional()
    .describe(
      "A zone file with the team's static records. The file must not contain DNSSEC records, or records of the types SOA, NS, DNAME, CSYNC and ZONEMD. Default: none.",
    ),
})

/** The shape of a team's file: the sections of the platform's file that a team may have. */
export const teamFileSchema = z.strictObject({
  checks: checksSchema,
  services: servicesSchema,
  zones: z
    .record(textSchema, teamZoneSchema)
    .prefault({})
    .describe(
      "The names and records that the team adds to the platform's zones. Each key is the name of a zone, such as `gslb.example.com`.",
    ),
  guarantees: guaranteesSchema,
})

/** A team's file, as parsed. */
export type TeamSettings = z.infer<typeof teamFileSchema>
