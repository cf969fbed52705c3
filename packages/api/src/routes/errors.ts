import * as z from 'zod'
import { type BodyOf, named } from '../route.ts'

/** An error or a warning in a configuration, with its position. */
export type ProblemBody = BodyOf<typeof ProblemBody>
export const ProblemBody = named('ProblemBody', () =>
  z
    .object({
      severity: z.enum(['error', 'warning']),
      file: z.string(),
      line: z.number(),
      column: z.number(),
      message: z.string(),
      hint: z.string().exactOptional(),
      sourceLine: z.string().exactOptional(),
    })
    .describe('A problem in a file. Lines and columns count from 1.'),
)

/** The body of every response with an error status. */
export type ErrorBody = BodyOf<typeof ErrorBody>
export const ErrorBody = named('ErrorBody', () =>
  z
    .object({
      type: z.literal('about:blank'),
      title: z.string(),
      status: z.number(),
      detail: z.string().describe('a human-readable message'),
      problems: z.array(ProblemBody()).exactOptional().describe('the errors in a rejected configuration'),
      tokenFile: z.string().exactOptional().describe("with status 401 on loopback: path of the server's own token"),
    })
    .describe('The body of every error response (RFC 9457).'),
)
