import type { TransferEvent } from './transfer/send-zone.ts'

/** An event for the operator's log. */
export interface AnsweringEvent {
  readonly kind:
    | TransferEvent['kind']
    | 'thread_failed'
    | 'thread_restarted'
    | 'tcp_limited'
    | 'wildcard_listen'
    | 'small_buffers'
    | 'query_log_failed'
  readonly thread: string
  readonly message: string
}
