// Models of how a SCORM player and its server exchange a learner's record. Each tab validates its calls with the scorm-again runtime.
import { Scorm12API, Scorm2004API } from 'scorm-again';
import type { Version } from '../../web/src/entries/scorm/versions.ts';

export type Values = Record<string, string>;
type Method = (...values: string[]) => string;

export interface Player {
  /** `server`: always current. `copy`: as of the tab's opening. `no-results`: that copy, but scores and statuses are empty. */
  reads: 'server' | 'copy' | 'no-results';
  /**
   * `at-once`: with each call. `queued`: at a commit, until one succeeds. `changes`: what differs from the last commit, even a failed one.
   * `moodle`: the same in SCORM 1.2, but in SCORM 2004 everything that differs from the launch, at every commit.
   */
  sends: 'at-once' | 'queued' | 'changes' | 'moodle';
}

export const players = {
  'scorm-again, reading from the server': { reads: 'server', sends: 'at-once' },
  'scorm-again, reading from its copy': { reads: 'copy', sends: 'queued' },
  'like Moodle': { reads: 'copy', sends: 'moodle' },
  'like Open edX': { reads: 'no-results', sends: 'at-once' },
  'all quirks': { reads: 'no-results', sends: 'changes' },
} satisfies Record<string, Player>;

/** Whether a value is sent only at the first commit after it changed. */
export const sendsOnce = ({ api }: Version, { sends }: Player): boolean => sends === 'changes' || (sends === 'moodle' && api === 'API');

/** The player in one tab. `deliver` decides each commit: its request may be lost, or only its reply. A `silent` loss is reported as a success, as Moodle does once it has queued a beacon. */
export function openPlayer(version: Version, player: Player, server: Values, deliver: () => 'ok' | 'lost' | 'silent' | 'no-reply') {
  const { reads, sends } = player;
  const { methods } = version;
  const lms = new (version.api === 'API' ? Scorm12API : Scorm2004API)({ logLevel: 'NONE' }) as unknown as Record<string, Method>;
  const call = (method: keyof typeof methods, ...values: string[]) => String(lms[methods[method]]?.(...values));
  call('initialize', '');
  const copy = { ...server };
  let baseline = { ...server };
  let queue: Values = {};
  let error = '0';
  const written: string[] = [];
  const requests: Values[] = [];
  const commit = (): string => {
    const outcome = deliver();
    const changes = Object.entries(copy).filter(([element, value]) => value !== baseline[element]);
    const request = sends === 'changes' || sends === 'moodle' ? Object.fromEntries(changes) : queue;
    requests.push(request);
    if (outcome === 'ok' || outcome === 'no-reply') Object.assign(server, request);
    const isConfirmed = outcome === 'ok' || outcome === 'silent';
    if (isConfirmed) queue = {};
    if (sendsOnce(version, player)) baseline = { ...copy };
    error = isConfirmed ? '0' : '101';
    return String(isConfirmed);
  };
  const api: Record<string, Method> = {
    [methods.initialize]: () => {
      error = '0';
      return 'true';
    },
    [methods.get]: (element = '') => {
      const initial = call('get', element);
      error = call('lastError');
      if (reads === 'no-results' && /score|status/.test(element)) return '';
      const value = (reads === 'server' ? server : copy)[element];
      if (error === '403' && value) error = '0';
      return value ?? initial;
    },
    [methods.set]: (element = '', text = '') => {
      const result = call('set', element, text);
      error = call('lastError');
      if (result !== 'true') return result;
      written.push(element);
      // Moodle keeps a score as a number.
      copy[element] = /score/.test(element) ? String(Number(text)) : text;
      (sends === 'at-once' ? server : queue)[element] = copy[element];
      return result;
    },
    [methods.commit]: commit,
    [methods.terminate]: commit,
    [methods.lastError]: () => error,
  };
  return { api, written, requests };
}
