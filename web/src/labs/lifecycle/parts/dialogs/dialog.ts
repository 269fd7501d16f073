// The dialogs that every view has: the editor of exact values, and the sheet of keys.
import type { TemplateResult } from 'lit';
import { keySheet } from '../../../../ui/dialog.ts';
import type { LoadedContext } from '../../context.ts';
import type { Gates } from '../gates/gates.ts';
import { editor } from './editor.ts';
import { namedKeys } from './named-keys.ts';

export function dialog(
  name: 'editor' | 'keys',
  { screen, run, text, words }: LoadedContext,
  gates: Gates | undefined,
): TemplateResult | undefined {
  if (name === 'keys') return keySheet(namedKeys(text), text);
  return gates && editor(words.inputs.edit, screen.view, run.desk, gates.allows, text);
}
