# A workspace of its own, so that `npm start` and `npm test` do not install these packages.
packages: []

# VitePress 1 asks for Vite 5. Vite 7 also lists the licences of what it bundles. With Vite 8, the scripts of the pages are missing.
overrides:
  vite: 7.3.8
  "@vitejs/plugin-vue": 6.1.2
