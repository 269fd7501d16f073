// The site's service worker: keeps one whole version for use without a network. A newer one waits until no page of this one is open,
// or until the user applies it. No page is ever made of two versions.
const { scope } = registration;
// Workers of earlier releases delete every cache of the origin whose name starts with this, so newer names must not.
const legacyPrefix = 'dlq-lab-';
const prefix = `dlq-lab:v2 ${scope} `;
const version = `${prefix}{{version}}`;
const files = {{files}};

/** Reports the files that the host lacks to the open pages. A failed update is not reported, because the cached version still works. */
async function reportMissing(error) {
  const pages = new BroadcastChannel('dlq-lab-missing-files');
  const probe = async (file) => {
    const { status, url } = await fetch(file, { method: 'HEAD' });
    if (status === 404) pages.postMessage(url);
  };
  if (!registration.active) await Promise.allSettled(files.map(probe));
  throw error;
}

addEventListener('install', (event) => {
  const fresh = files.map((file) => new Request(file, { cache: 'no-cache' }));
  event.waitUntil(caches.open(version).then((cache) => cache.addAll(fresh)).catch(reportMissing));
});

/** Deployments of the same build shared one legacy cache, and one deployment can be in a subfolder of another. */
async function leaveLegacyCache(name) {
  const cache = await caches.open(name);
  const requests = await cache.keys();
  const own = requests.filter(({ url }) => [scope, `${scope}assets/`].includes(new URL('./', url).href));
  await Promise.all(own.map((request) => cache.delete(request)));
  if (own.length > 0 && own.length === requests.length) await caches.delete(name);
}

/** Deletes this deployment's other versions, unless a page or an update may need one. `currentPage` is known to run this version. */
async function deleteOldVersions(currentPage) {
  const [pages, names] = await Promise.all([clients.matchAll(), caches.keys()]);
  if (pages.some(({ id }) => id !== currentPage?.id) || registration.installing || registration.waiting) return;
  for (const name of names) {
    if (name.startsWith(legacyPrefix)) await leaveLegacyCache(name);
    else if (name.startsWith(prefix) && name !== version) await caches.delete(name);
  }
}

addEventListener('activate', (event) => event.waitUntil(deleteOldVersions()));

addEventListener('message', (event) => {
  if (event.data === 'apply-update') event.waitUntil(skipWaiting());
  if (event.data === 'page-loaded') event.waitUntil(deleteOldVersions(event.source));
});

/** The cached response, if any. Many hosts redirect `x.html` to `x`, so a page is found under both addresses. */
async function cached(request) {
  const cache = await caches.open(version);
  // A host with CORS sends `Vary: Origin`, and a module request has an Origin header that the precached request lacks.
  const exact = await cache.match(request, { ignoreSearch: true, ignoreVary: true });
  // A tab that stayed open during an update still needs its own assets. Their names contain a content hash.
  if (request.url.startsWith(`${scope}assets/`)) return exact ?? caches.match(request, { ignoreVary: true });
  if (request.mode !== 'navigate') return exact;
  const page = exact ?? (await cache.match(`${location.origin}${new URL(request.url).pathname}.html`, { ignoreVary: true }));
  // Browsers reject a redirected response to a navigation. A copy has no redirect history.
  return page?.redirected ? new Response(page.body, page) : page;
}

addEventListener('fetch', (event) => {
  const { request } = event;
  if (request.method !== 'GET' || new URL(request.url).origin !== location.origin) return;
  event.respondWith(cached(request).then((answer) => answer ?? fetch(request)));
});
