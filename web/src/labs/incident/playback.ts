// A running redrive's progress and actions, which both layouts place in their own way.
import { html, nothing, type TemplateResult } from 'lit';
import type { Progress } from '../../core/types/incident.ts';
import type { LabAction } from '../../ui/control-bar.ts';
import type { DrillContext } from './context.ts';

export const runningRedrive = ({ screen: { progress } }: DrillContext): Progress | undefined =>
  progress?.is_running ? progress : undefined;

/** It is announced only while paused, because a minute is shorter than its sentence. */
export const progressLine = ({ sent, total, failed, latency_ms }: Progress, { autoplay, words }: DrillContext): TemplateResult =>
  html`<p class="progress" aria-live=${autoplay.isPlaying ? 'off' : 'polite'}>
    <span>${words.progress.sent(sent, total, failed)}</span> <span>${latency_ms === null ? nothing : words.progress.latency(latency_ms)}</span>
  </p>`;

export function playbackActions({ autoplay, text, words, act }: DrillContext): Record<'nextMinute' | 'play' | 'stop', LabAction> {
  const step = () => {
    autoplay.pause();
    act({ type: 'tick' });
  };
  return {
    nextMinute: { name: 'next-minute', label: words.progress.nextMinute, run: step },
    play: autoplay.isPlaying
      ? { name: 'play', label: text.actions.pause, run: autoplay.pause }
      : { name: 'play', label: words.progress.resume, run: () => autoplay.play() },
    stop: { name: 'stop', label: words.progress.stopSending, run: () => act({ type: 'stop' }) },
  };
}
