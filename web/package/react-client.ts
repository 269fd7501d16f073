// `dlq-lab/react-client`: the element as a React component that works after server rendering.
//
// React hydrates neither the properties nor the listeners of a custom element. So this renders values that an attribute can hold, and
// adds its listeners in an effect.
'use client';

import {
  type CSSProperties,
  createElement,
  type ReactElement,
  type ReactNode,
  useEffect,
  useEffectEvent,
  useLayoutEffect,
  useRef,
  useState,
} from 'react';
import { typicalHeight } from '../src/ui/embed/heights.ts';
import type { LabAttributes, LabEvents } from './dlq-lab.js';

/** By language. The build supplies them from `site.LANGUAGE.json`. */
declare const FAILURE_TEXTS: Record<string, { failed: string }>;

const EVENTS = {
  onReady: 'dlq-lab-ready',
  onHeight: 'dlq-lab-height',
  onStep: 'dlq-lab-step',
  onLink: 'dlq-lab-link',
  onLevelPassed: 'dlq-lab-level-passed',
  onCodePassed: 'dlq-lab-code-passed',
  onProgress: 'dlq-lab-progress',
  onLanguage: 'dlq-lab-language',
  onTheme: 'dlq-lab-theme',
  onError: 'dlq-lab-error',
} as const;

type ListenerName = keyof typeof EVENTS;

/** A listener for each of the element's events, such as `onLevelPassed` for `dlq-lab-level-passed`. */
export type LabListeners = { [Name in ListenerName]?: (event: LabEvents[(typeof EVENTS)[Name]]) => void };

export interface DlqLabProps extends LabAttributes, LabListeners {
  id?: string;
  className?: string;
  style?: CSSProperties;
  /** Shown until the lab starts. Without any, an empty `svg` reserves the lab's typical height. */
  children?: ReactNode;
}

/** Once the element is defined, React sets its properties, and a prop that goes away would leave one undefined. */
const DEFAULTS = { lab: 'lifecycle', theme: 'auto', lang: '', start: '', level: '', solved: '', subject: '', python: '' } as const;

function attributesOf(props: DlqLabProps): Record<string, unknown> {
  const { children, exercise, ...others } = props;
  const given = Object.entries(others).filter(([name, value]) => !(name in EVENTS) && value !== undefined);
  const json = exercise && typeof exercise === 'object' ? JSON.stringify(exercise) : exercise;
  return { ...DEFAULTS, ...Object.fromEntries(given), exercise: json };
}

function placeholder({ lab, exercise, compact = false }: DlqLabProps): ReactElement {
  const height = typicalHeight(exercise ? 'levels' : (lab ?? DEFAULTS.lab), compact);
  return createElement('svg', { width: 1, height, display: 'block', 'aria-hidden': true });
}

/** In the element's own language, else the page's, else the browser's, else Thai. */
function failureText(element: Element): string {
  const wishes = [element.closest('[lang]:not([lang=""])')?.getAttribute('lang'), ...navigator.languages, 'th'];
  const texts = wishes.map((wish) => FAILURE_TEXTS[wish?.toLowerCase().split('-')[0] ?? '']);
  return `${texts.find(Boolean)?.failed} dlq-lab.js`;
}

/** A `<dlq-lab>`. Its props are the element's attributes, and its script downloads when the first one is mounted. */
export function DlqLab(props: DlqLabProps): ReactElement {
  const ref = useRef<HTMLElement>(null);
  const [failure, setFailure] = useState('');
  const notify = useEffectEvent((name: ListenerName, event: Event) => props[name]?.(event as never));

  // A defined element starts in the microtask after its insertion, which is before an ordinary effect.
  useLayoutEffect(() => {
    const listeners = new AbortController();
    for (const [name, type] of Object.entries(EVENTS)) {
      ref.current?.addEventListener(type, (event) => notify(name as ListenerName, event), { signal: listeners.signal });
    }
    return () => listeners.abort();
  }, []);

  useEffect(() => {
    import('./dlq-lab.js').catch((error: unknown) => {
      reportError(error);
      if (!ref.current) return;
      setFailure(failureText(ref.current));
      const detail = { code: 'failed', link: '', file: 'dlq-lab/dlq-lab.js' };
      ref.current.dispatchEvent(new CustomEvent('dlq-lab-error', { detail, bubbles: true, composed: true }));
    });
  }, []);

  const content = failure ? createElement('p', { role: 'alert' }, failure) : (props.children ?? placeholder(props));
  return createElement('dlq-lab', { ...attributesOf(props), ref }, content);
}
