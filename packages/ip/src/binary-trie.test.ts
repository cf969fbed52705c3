import { BinaryTrie } from './binary-trie.ts'
import { readPrefix } from './prefix.ts'

const prefix = (text: string) => readPrefix(text)!.prefix

describe('a binary trie', () => {
  test('merges equal sibling leaves, and no others', () => {
    const trie = new BinaryTrie()
    expect(trie.join(7, 7)).toBe(7)
    const node = trie.join(7, 8)
    expect(node).toBeLessThan(0)
    expect([trie.half(node, 0), trie.half(node, 1)]).toEqual([7, 8])
  })

  test('never merges two inner nodes into one leaf, even if they are the same node', () => {
    const trie = new BinaryTrie()
    const node = trie.join(1, 2)
    const twice = trie.join(node, node)
    expect([trie.half(twice, 0), trie.half(twice, 1)]).toEqual([node, node])
  })

  test('becomes a single leaf again when the last difference is removed', () => {
    const trie = new BinaryTrie()
    let root = trie.withPrefix(0, prefix('10.1.0.0/16'), 5)
    root = trie.withPrefix(root, prefix('192.0.2.1/32'), 6)
    root = trie.withPrefix(root, prefix('10.0.0.0/8'), 0)
    expect(trie.withPrefix(root, prefix('192.0.2.0/24'), 0)).toBe(0)
  })

  test('copies a shared node once, and merges leaves that get the same number', () => {
    const from = new BinaryTrie()
    const to = new BinaryTrie()
    const shared = from.join(1, 2)
    const roots = { ipv4: from.join(shared, shared), ipv6: from.join(2, 3) }
    const { ipv4, ipv6 } = from.copyLeaves(roots, Int32Array.of(0, 7, 8, 8), to)
    const copy = to.half(ipv4, 1)
    expect([to.half(copy, 0), to.half(copy, 1), ipv6, to.size]).toEqual([7, 8, 8, 2])
  })

  test('adding a prefix does not change the original trie', () => {
    const trie = new BinaryTrie(1)
    const before = trie.withPrefix(0, prefix('128.0.0.0/1'), 3)
    const after = trie.withPrefix(before, prefix('128.0.0.0/2'), 4)
    expect([trie.half(before, 0), trie.half(before, 1)]).toEqual([0, 3])
    expect(trie.half(trie.half(after, 1), 0)).toBe(4)
  })
})
