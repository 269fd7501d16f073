// Makes a screen reader say the content of a live region once, whole, and after the focus has moved.
//
// A screen reader drops what it was about to say when the focus moves or a dialog closes, and falls behind when text changes with
// every frame. So new content is painted at once, but stays out of the accessibility tree until it has settled.
import { noChange } from 'lit';
import { Directive, directive, type ElementPart } from 'lit/directive.js';
import { hostsOf } from './stop-layout.ts';

const SETTLE_MILLISECONDS = 300;

/** Changes within one frame reach a screen reader in any order. */
const GAP_MILLISECONDS = 80;

/** A lab that nobody has used must not speak over its page. The site's panel belongs to no lab. */
const isUnused = (host: object | undefined): boolean =>
  (hostsOf(host).at(-1) as { isUntouched?: boolean } | undefined)?.isUntouched ?? !navigator.userActivation?.hasBeenActive;

/** What waits to be spoken, in the order in which it was rendered. */
const waiting = new Set<Element>();
/** What to do once an element has been given to the screen reader. */
const afterSpeaking = new WeakMap<Element, () => void>();
let timer: ReturnType<typeof setTimeout> | undefined;

function speakNext(): void {
  const [next] = waiting;
  if (!next) return;
  waiting.delete(next);
  next.ariaHidden = null;
  if (next.isConnected) afterSpeaking.get(next)?.();
  timer = setTimeout(speakNext, next.isConnected ? GAP_MILLISECONDS : 0);
}

function speak({ element, options }: ElementPart, isPlaying: boolean): void {
  const isDue = !isPlaying && !isUnused(options?.host);
  element.ariaHidden = isPlaying || isDue ? 'true' : null;
  waiting.delete(element);
  if (isDue) {
    waiting.add(element);
    clearTimeout(timer);
    timer = setTimeout(speakNext, SETTLE_MILLISECONDS);
  }
}

class Spoken extends Directive {
  #key: string | undefined;

  render(_content: unknown, _isPlaying = false): typeof noChange {
    return noChange;
  }

  override update(part: ElementPart, [content, isPlaying = false]: [unknown, boolean?]): typeof noChange {
    const key = JSON.stringify(isPlaying || [content]);
    if (key === this.#key) return noChange;
    this.#key = key;
    speak(part, isPlaying);
    return noChange;
  }
}

class SpokenOnce extends Directive {
  #key: string | undefined;

  render(_key: string, _spokenKeys: Set<string>): typeof noChange {
    return noChange;
  }

  override update(part: ElementPart, [key, spokenKeys]: [string, Set<string>]): typeof noChange {
    if (key === this.#key || spokenKeys.has(key)) return noChange;
    this.#key = key;
    afterSpeaking.set(part.element, () => spokenKeys.add(key));
    speak(part, false);
    return noChange;
  }
}

/** For the only child of a live region: `<span ${spoken(words)}>`. It is spoken whenever the JSON of `content` changes. */
export const spoken = directive(Spoken);

/** The same, for content that outlives its region: it is not spoken again in a new one while `spokenKeys` has its key. */
export const spokenOnce = directive(SpokenOnce);
