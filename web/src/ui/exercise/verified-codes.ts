// The codes of authors' exercises that their exercise has accepted, one per line. No other page can verify such a code.
import { localStore, storageKeys } from '../../core/storage.ts';
import { storedCodeList } from '../progress.ts';

export const verifiedCodes = (): string[] => storedCodeList(storageKeys.verifiedCodes);

export function recordVerified(codes: string[]): void {
  localStore.write(storageKeys.verifiedCodes, [...new Set([...verifiedCodes(), ...codes])].join('\n'));
}
