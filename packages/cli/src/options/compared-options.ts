import { Option } from 'commander'

/* Every verb that previews a change calls the present state "current", and the proposed one "candidate". */

/** `--current FILE`: the present state, if it is not that of the running server. */
export function currentOption(): Option {
  return new Option('--current <file>', 'use this configuration, with all endpoints up, instead of the running server')
}

/** `--candidate FILE`: the proposed configuration. */
export function candidateOption(): Option {
  return new Option('--candidate <file>', 'proposed configuration, to compare with the current one')
}
