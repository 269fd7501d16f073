// A button that opens the browser's file picker.
import { html, type TemplateResult } from 'lit';

export function fileButton(label: string, isMultiple: boolean, open: (files: File[]) => void): TemplateResult {
  const show = ({ currentTarget }: Event) => ((currentTarget as Element).nextElementSibling as HTMLElement).click();
  const picked = ({ target }: Event) => {
    const input = target as HTMLInputElement;
    if (input.files?.length) open([...input.files]);
    // Selecting the same file again must fire another event.
    input.value = '';
  };
  return html`<button @click=${show}>${label}</button><input type="file" hidden ?multiple=${isMultiple} @change=${picked} />`;
}
