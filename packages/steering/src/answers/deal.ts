/** One of several alternatives. The shares of a list of them sum to 1. */
interface Shared {
  readonly share: number
}

/** A part of all answers that needs one item of each of some lists. */
export interface Hand<Item> extends Shared {
  readonly lists: readonly (readonly Item[])[]
}

/** A part of a hand, with an item of each of its lists. `share` is of all answers. */
export interface Dealt<Item> extends Shared {
  readonly hand: number
  readonly items: readonly Item[]
}

/**
 * Deals the items of lists to hands, so that every item has exactly its share of the hands that need its list.
 *
 *   hands   |------ 0 ------|--------- 1 ---------|
 *   a list  |--- a ---|----- b -----|----- c -----|     gives 0a, 0b, 1b, 1c
 *
 * A hand is split only where an item is used up. So there are as many results as hands and items together, instead of all their
 * combinations. Lists are told apart by identity, and a hand needs a list at most once.
 */
export function deal<Item extends Shared>(hands: readonly Hand<Item>[]): readonly Dealt<Item>[] {
  const decks = new Map<readonly Item[], Deck<Item>>()
  for (const { share, lists } of hands) {
    for (const items of lists) {
      const deck = decks.getOrInsert(items, { items, total: 0, top: 0, used: 0 })
      deck.total += share
    }
  }
  const dealt: Dealt<Item>[] = []
  for (const [hand, { share, lists }] of hands.entries()) {
    const own = lists.map((items) => decks.get(items)!)
    let left = share
    do {
      const taken = own.reduce((least, deck) => Math.min(least, leftOnTop(deck)), left)
      dealt.push({ hand, share: taken, items: own.map(({ items, top }) => items[top]!) })
      left -= taken
      for (const deck of own) {
        deck.used += taken
        if (leftOnTop(deck) > ROUNDING) continue
        deck.top++
        deck.used = 0
      }
    } while (left > ROUNDING)
  }
  return dealt
}

interface Deck<Item> {
  readonly items: readonly Item[]
  /** The share of all hands that need it. */
  total: number
  /** The item that is being dealt, and how much of it is gone. */
  top: number
  used: number
}

/** How much of the item that is being dealt is left. The last item takes what rounding has left. */
function leftOnTop({ items, total, top, used }: Deck<Shared>): number {
  return top === items.length - 1 ? Number.POSITIVE_INFINITY : items[top]!.share * total - used
}

const ROUNDING = 1e-14
