// Starts the service worker for offline use, where the browser allows it.
import { trusted } from '../../core/trusted.ts';

/** Begun with the page's own load. A browser that may keep nothing goes without, and so does the development server. */
export function keepOffline(): void {
  if (import.meta.env.MODE === 'development' || !isSecureContext) return;
  navigator.serviceWorker
    ?.register(trusted('./offline.js'))
    // Only a page from the cache can be out of date, so a first visit does not load the notice.
    .then(async (registration) => navigator.serviceWorker.controller && (await import('./update-notice.ts')).watchForUpdate(registration))
    .catch(() => undefined);
}
