import { foldWord } from './fold-word.ts'

test('converts every ASCII letter to lower case and no other octet, at every position of the word', () => {
  for (let octet = 0; octet < 256; octet++) {
    const lower = octet >= 0x41 && octet <= 0x5a ? octet + 0x20 : octet
    for (const others of [0x00000000, 0x5a5a5a5a, 0x40404040, 0xffffffff]) {
      for (const shift of [0, 8, 16, 24]) {
        const kept = others & ~(0xff << shift)
        const folded = foldWord(kept | (octet << shift))
        expect((folded >>> shift) & 0xff).toBe(lower)
        expect(folded & ~(0xff << shift)).toBe(foldWord(kept) & ~(0xff << shift))
      }
    }
  }
})
