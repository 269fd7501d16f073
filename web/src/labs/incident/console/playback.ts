// A running redrive, and its controls.
import type { Progress } from '../../../core/types/incident.ts';
import type { LabAction } from '../../../ui/shell/control-bar.ts';
import type { ConsoleContext } from './context.ts';

export const runningRedrive = ({ screen: { progress } }: ConsoleContext): Progress | undefined =>
  progress?.is_running ? progress : undefined;

export function playbackActions({ autoplay, text, words, act }: ConsoleContext): Record<'nextMinute' | 'play' | 'stop', LabAction> {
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
