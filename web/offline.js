// The site's service worker: keeps one whole version for use without a network. A newer one waits until no page of this one is open,
// so that no page is ever made of two versions.
const version = 'dlq-lab-{{version}}';
const files = {{files}};

addEventListener('install', (event) => {
  const fresh = files.map((file) => new Request(file, { cache: 'no-cache' }));
  event.waitUntil(caches.open(version).then((cache) => cache.addAll(fresh)));
});

addEventListener('activate', (event) => {
  const isOlder = (name) => name.startsWith('dlq-lab-') && name !== version;
  event.waitUntil(caches.keys().then((names) => Promise.all(names.filter(isOlder).map((name) => caches.delete(name)))));
});

/** The cached response, if any. Many hosts redirect `x.html` to `x`, so a page is found under both addresses. */
async function cached(request) {
  const cache = await caches.open(version);
  const exact = await cache.match(request, { ignoreSearch: true });
  if (request.mode !== 'navigate') return exact;
  const page = exact ?? (await cache.match(`${location.origin}${new URL(request.url).pathname}.html`));
  // Browsers reject a redirected response to a navigation. A copy has no redirect history.
  return page?.redirected ? new Response(page.body, page) : page;
}

addEventListener('fetch', (event) => {
  const { request } = event;
  if (request.method !== 'GET' || new URL(request.url).origin !== location.origin) return;
  event.respondWith(cached(request).then((answer) => answer ?? fetch(request)));
});
