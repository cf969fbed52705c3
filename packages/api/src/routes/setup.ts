import * as z from 'zod'
import { type BodyOf, named } from '../route.ts'
import { count, time } from './fields.ts'

/** The response of `GET /api/v1/setup`. */
export type SetupBody = BodyOf<typeof SetupBody>
export const SetupBody = named('SetupBody', () =>
  z.object({
    receivers: count.describe('number of entries in "notify"'),
    receiverProblems: z.array(z.string()).describe('why commands, files or services in "notify" cannot be used'),
    unnotified: z.array(z.string()).describe('services whose outages go to no receiver'),
    siteLosses: z
      .array(
        z.object({
          of: z.string().describe('a site'),
          cause: z.string().describe('a stable key, such as unserved:web'),
          text: z.string(),
          isCertain: z.boolean(),
        }),
      )
      .describe('the impact of losing each site, with an entry for each service'),
    nameServers: z
      .array(
        z.object({
          vantage: z.string(),
          name: z.string(),
          addresses: z.array(z.string()),
          isProxied: z.boolean().optional().describe('true if it also listens for the PROXY protocol'),
        }),
      )
      .describe('the running servers, with up to 64 addresses that they listen on; none if unknown'),
    isOwnFileValid: z.boolean().describe('whether the configuration on the disk, which a restart needs, has no errors'),
    requiresSignatures: z.boolean().describe('whether only signed entries of the stores count'),
    unchecked: z
      .array(z.string())
      .describe('services that have an address without a check that counts, other than a last resort'),
    certificates: z
      .array(z.object({ file: z.string(), expires: time.nullable().describe('null if the file cannot be read') }))
      .describe('the certificate files for the control API, stores and receivers'),
    otherCertificates: z
      .array(z.object({ title: z.string(), expires: time }))
      .describe('the certificates of stores, agents and checks whose renewal is overdue'),
    tokens: z.array(z.object({ name: z.string(), expires: time })).describe('the tokens that have an end'),
  }),
)
