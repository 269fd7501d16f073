// Ignores the second half of a double click or double tap where another control has replaced the one that was pressed,
// and a held Enter key on an answer.

const CONTROLS = 'button, a[href], label, summary, input, [role=button]';

/** A second press within this time belongs to the first. */
const INTERVAL_MILLISECONDS = { mouse: 500, touch: 350 };

/** The answers to a question. Only the first counts, so one that is given by accident cannot be taken back. */
const ANSWERS = '.option, [data-option], [data-answer]';

/** Nobody reads a new question in less. */
const READING_MILLISECONDS = 1000;

interface Press {
  control: Element;
  /** Lit reuses a button for the next action, so the element alone does not identify a control. */
  meaning: string;
  time: number;
  x: number;
  y: number;
}

let last: Press | undefined;
let isTouch = false;
/** When the page was requested or a list was last used. Neither press has a known place. */
let unplacedTime = 0;
let hasMouseMoved = false;

const meaningOf = (control: Element): string =>
  `${control.getAttribute('data-action')} ${control.getAttribute('data-option')} ${control.matches('[data-forward], [data-option]') ? control.textContent : ''}`;

function covers(control: Element, { x, y }: Press): boolean {
  const { left, right, top, bottom } = control.getBoundingClientRect();
  return x >= left && x <= right && y >= top && y <= bottom;
}

/** An answer has just appeared under the finger, or under a mouse that has not moved. */
function isUnreadAnswer({ detail }: MouseEvent, { control, time }: Press): boolean {
  if (!control.matches(ANSWERS) || (!isTouch && hasMouseMoved && detail === 1)) return false;
  return last ? time - last.time < READING_MILLISECONDS && covers(control, last) : time - unplacedTime < READING_MILLISECONDS;
}

function isSecondHalf(event: MouseEvent, press: Press): boolean {
  const { control, meaning, time } = press;
  if (control.matches('[data-action=stop]') || (control === last?.control && meaning === last.meaning)) return false;
  if (isUnreadAnswer(event, press)) return true;
  if (!last) return false;
  if (!isTouch) return event.detail > 1 && time - last.time < INTERVAL_MILLISECONDS.mouse;
  // Safari counts no taps, so a touch is recognized by time and place.
  return time - last.time < INTERVAL_MILLISECONDS.touch && (covers(control, last) || event.detail > 1);
}

function onClick(event: Event): void {
  // A key press or a script has no count.
  if (!(event instanceof MouseEvent) || event.detail === 0) return;
  const controls = event.composedPath().filter((it): it is Element => it instanceof Element && it.matches(CONTROLS));
  const control = controls.find((it) => it.matches('label')) ?? controls[0];
  if (!control) return;
  const press = { control, meaning: meaningOf(control), time: event.timeStamp, x: event.clientX, y: event.clientY };
  if (isSecondHalf(event, press)) {
    event.preventDefault();
    event.stopImmediatePropagation();
  } else {
    last = press;
    hasMouseMoved = false;
  }
}

function onPointerDown(event: Event): void {
  isTouch = (event as PointerEvent).pointerType !== 'mouse';
}

function onPointerMove(): void {
  hasMouseMoved = true;
}

/** A phone's list lies over the page, so a second tap on its entry lands on what that entry has opened. */
function onInput(event: Event): void {
  if (!(event.composedPath()[0] instanceof HTMLSelectElement)) return;
  last = undefined;
  unplacedTime = event.timeStamp;
}

function onKeyDown(event: Event): void {
  // Typing between two presses makes them separate.
  last = undefined;
  const { key, repeat } = event as KeyboardEvent;
  if (key === 'Enter' && repeat && (event.composedPath()[0] as Element).matches(ANSWERS)) event.preventDefault();
}

/** Guards every control inside `root`. */
export function ignoreDoublePresses(root: EventTarget): void {
  root.addEventListener('pointerdown', onPointerDown, { capture: true, passive: true });
  root.addEventListener('pointermove', onPointerMove, { capture: true, passive: true });
  root.addEventListener('keydown', onKeyDown, { capture: true });
  root.addEventListener('input', onInput, { capture: true });
  root.addEventListener('click', onClick, { capture: true });
}
