// Ignores the second half of a double click or double tap where another control has replaced the one that was pressed.

const CONTROLS = 'button, a[href], label, summary, input, [role=button]';

/** A second press within this time belongs to the first. */
const INTERVAL_MILLISECONDS = { mouse: 500, touch: 350 };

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

const meaningOf = (control: Element): string =>
  `${control.getAttribute('data-action')} ${control.getAttribute('data-option')} ${control.matches('[data-forward], [data-option]') ? control.textContent : ''}`;

function isSecondHalf(event: MouseEvent, { control, meaning }: Press): boolean {
  if (!last || control.matches('[data-action=stop]') || (control === last.control && meaning === last.meaning)) return false;
  const elapsed = event.timeStamp - last.time;
  if (!isTouch) return event.detail > 1 && elapsed < INTERVAL_MILLISECONDS.mouse;
  // Safari counts no taps, so a touch is recognized by time and place.
  const { left, right, top, bottom } = control.getBoundingClientRect();
  const isInItsPlace = last.x >= left && last.x <= right && last.y >= top && last.y <= bottom;
  return elapsed < INTERVAL_MILLISECONDS.touch && (isInItsPlace || event.detail > 1);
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
  }
}

function onPointerDown(event: Event): void {
  isTouch = (event as PointerEvent).pointerType !== 'mouse';
}

/** Guards every control inside `root`. */
export function ignoreDoublePresses(root: EventTarget): void {
  root.addEventListener('pointerdown', onPointerDown, { capture: true, passive: true });
  // Typing between two presses makes them separate.
  root.addEventListener('keydown', () => (last = undefined), { capture: true });
  root.addEventListener('click', onClick, { capture: true });
}
