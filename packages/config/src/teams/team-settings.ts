import * as z from 'zod'
import { guaranteesSchema } from '../guarantees/guarantee-settings.ts'
import { checksSchema } from '../schema/check.ts'
import { nameSchema, pathSchema, prefixSchema, textSchema } from '../schema/name.ts'
import { servicesSchema } from '../schema/service.ts'
import { zoneSchema } from '../schema/zone.ts'

export const TEAMS_MAX = 200
const ENTRIES_MAX = 1000

const grantSchema = z.strictObject({
  names: z
    .array(textSchema)
    .min(1)
    .max(ENTRIES_MAX)
    .describe(
      'The full names that the team owns. `*.shop.example.com` means every name below `shop.example.com`. Two teams cannot own the same name.',
    ),
  networks: z
    .array(prefixSchema)
    .max(ENTRIES_MAX)
    .prefault([])
    .describe("The networks that the team's checks may probe, and that its sources may list."),
  checks: z
    .array(nameSchema)
    .max(ENTRIES_MAX)
    .prefault([])
    .describe(
      'Checks of the platform that the team may use, although they have a secret, run a command, take pushes or report load.',
    ),
})

/** The section `teams` of the platform's file. */
export const teamsSchema = z
  .record(nameSchema, grantSchema)
  .refine((teams) => Object.keys(teams).length <= TEAMS_MAX, { error: `more than ${TEAMS_MAX} teams` })
  .optional()
  .describe(
    'The teams that apply files of their own, by name, each with its grant. See docs/how-to/teams.md. Default: none.',
  )

const teamZoneSchema = zoneSchema.pick({ steer: true, templates: true, acme: true }).extend({
  records: pathSchema
    .optional()
    .describe(
      "A zone file with the team's static records. They may be of any type but SOA, NS, DNAME, CSYNC, ZONEMD and those of DNSSEC. Default: none.",
    ),
})

/** The shape of a team's file: the sections of the platform's file that a team may have. */
export const teamFileSchema = z.strictObject({
  checks: checksSchema,
  services: servicesSchema,
  zones: z
    .record(textSchema, teamZoneSchema)
    .prefault({})
    .describe("The team's names in the platform's zones, by apex."),
  guarantees: guaranteesSchema,
})

export type TeamSettings = z.infer<typeof teamFileSchema>
