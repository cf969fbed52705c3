import type { GivenEndpoint } from '../read-endpoints.ts'

/** What a file or an SRV name lists, or why that is unknown. `modifiedAt` is the time of a file, in epoch milliseconds. */
export type SourceReading =
  | { readonly endpoints: readonly GivenEndpoint[]; readonly modifiedAt?: number }
  | { readonly problem: string }

/** Is called every moment, but not before its last call has ended. Resolves to undefined if there is nothing new. */
export type SourceReader = (timeMs: number) => Promise<SourceReading | undefined>
