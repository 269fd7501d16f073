// The lesson's scenes, in order.
import { ExpiryScene } from './expiry-scene.ts';
import { NoteScene } from './note-scene.ts';
import type { LessonScene } from './scene.ts';

/** By the exercise whose mark each earns, which is also its anchor in the lesson and its `level` in a host page. */
export const SCENES: Record<string, new () => LessonScene> = { 'last-tick': ExpiryScene, 'hold-note': NoteScene };
