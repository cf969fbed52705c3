import * as z from 'zod'
import { type BodyOf, time } from './fields.ts'

const endpoints = z.array(z.string()).describe('as service/site/address')

export type ListingBody = BodyOf<typeof ListingBody>
export const ListingBody = z
  .object({
    added: endpoints,
    removed: endpoints,
    held: z
      .array(z.object({ endpoint: z.string(), until: time }))
      .describe('healthy endpoints that the source no longer lists; they stay until the grace period ends'),
    refused: z
      .array(z.object({ service: z.string().exactOptional(), host: z.string().exactOptional(), problem: z.string() }))
      .describe('refused entries of "lists"; their services keep their last lists'),
    expiresAt: time.exactOptional().describe('when the endpoints are removed, unless they are listed again'),
    warnings: z.array(z.string()),
  })
  .describe('What a request has changed in the lists of a source.')

export type SourceListBody = BodyOf<typeof SourceListBody>
export const SourceListBody = z
  .object({
    service: z.string(),
    site: z.string(),
    source: z.string(),
    endpoints: z.array(
      z.object({
        address: z.string(),
        weight: z.number(),
        heldUntil: time.exactOptional().describe('the source no longer lists it; it stays until this time'),
      }),
    ),
    author: z.string(),
    server: z.string().describe('the server that took the list'),
    listedAt: time.describe('when the source last sent the list'),
    expiresAt: time.exactOptional(),
    staleAt: time.exactOptional().describe('from this time on, the list counts as stale'),
    failure: z.string().exactOptional().describe('why this server refused the last list, or could not read it'),
  })
  .describe('The endpoints that one source has in one pool.')

export type SourcesBody = BodyOf<typeof SourcesBody>
export const SourcesBody = z.object({ now: time, lists: z.array(SourceListBody) })
