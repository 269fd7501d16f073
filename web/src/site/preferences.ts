// The stored language and theme. Format version 1 is a query string: `v=1&lang=th&theme=dark`.
//
// Only the site header writes it. The URL overrides it, and it overrides the browser's settings.
import { localStore, storageKeys } from '../core/storage.ts';

const VERSION = '1';

/** Empty where storage is blocked or holds another version. */
function storedPreferences(): URLSearchParams {
  const stored = new URLSearchParams(localStore.read(storageKeys.preferences) ?? '');
  return stored.get('v') === VERSION ? stored : new URLSearchParams({ v: VERSION });
}

/** The first valid value of a preference: from the address, then from storage. */
export function preferred<Value extends string>(name: 'lang' | 'theme', valid: readonly Value[]): Value | undefined {
  const sources = [new URLSearchParams(location.search), storedPreferences()];
  return sources.flatMap((source) => valid.filter((value) => value === source.get(name)))[0];
}

/** The address takes precedence, so an old value there would undo the choice on reload, and pass it on in a link. */
export function correctAddress(name: 'lang' | 'theme', value: string): void {
  const address = new URL(location.href);
  if (!address.searchParams.has(name)) return;
  address.searchParams.set(name, value);
  history.replaceState(history.state, '', address);
}

export function storePreference(name: 'lang' | 'theme', value: string): void {
  correctAddress(name, value);
  const stored = storedPreferences();
  stored.set(name, value);
  localStore.write(storageKeys.preferences, String(stored));
}
