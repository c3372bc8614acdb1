/* Draws an event's poster from the words and colours of hub/html/event_picture.c, on staff pages and
   on phones. The result is an <img> with a data: address, which a long press saves even in WeChat. */
for (const figure of document.querySelectorAll("#event-picture")) {
  const WIDTH = 1080, HEIGHT = 1440;
  const CARD = {x: 40, y: 148, width: 1000, height: 1252, radius: 36};
  const LEFT = 96, TEXT_WIDTH = 888, CODE_WIDTH = 320, CODE_HEIGHT = 372;
  const COVER_MOST = 562, COVER_LEAST = 500, ABOVE_TEXT = 34, BELOW_TEXT = 48;
  const INK = "#17211d", GOLD = "#f4b840", ON_GOLD = "#2b1608";
  const {head, page, deep, mid} = figure.dataset;
  const parts = name => [...figure.querySelectorAll(`[data-part=${name}]`)];
  const words = name => parts(name)[0]?.textContent ?? "";
  const code = figure.querySelector(".code");
  const images = new Map(); /* the loaded images, keyed by their element or by "cover" and "logo" */

  /* ---- lines ---- */

  const ruler = document.createElement("canvas").getContext("2d");
  const fontOf = ({size, isBold}) =>
    `${isBold ? 700 : 400} ${size}px "Noto Sans CJK SC", "PingFang SC", "Microsoft YaHei", sans-serif`;
  const measure = (text, style) => {
    ruler.font = fontOf(style);
    return ruler.measureText(text.trim()).width;
  };

  /* Splits Chinese text into words, or into single characters in older browsers without
   * Intl.Segmenter. */
  const splitChinese = text => Intl.Segmenter
    ? [...new Intl.Segmenter("zh", {granularity: "word"}).segment(text)].map(one => one.segment)
    : [...text];
  /* Splits text at the points where a line may break. A date, a time and a Latin word stay whole,
   * and punctuation stays with its word. */
  const splitWords = text => {
    const pieces = [];
    for (const run of text.match(/\d+月\d+日|[\w'’.:–-]+|\p{sc=Han}+|./gu)) {
      for (const piece of /^\p{sc=Han}/u.test(run) ? splitChinese(run) : [run]) {
        const follows = /^[\s，。、；：！？）”》,;!?)]/.test(piece) || /[（“《(]$/.test(pieces[pieces.length - 1]);
        pieces.push((follows && pieces.length ? pieces.pop() : "") + piece);
      }
    }
    return pieces;
  };
  const splitPhrases = text => text.replace(/[，；：·]|, | (?=\()/g, "$&\n").split("\n");

  const fill = (pieces, style, width) => {
    const lines = [""];
    for (const piece of pieces.flatMap(one => measure(one, style) > width ? [...one] : [one])) {
      if (measure(lines[lines.length - 1] + piece, style) > width) lines.push("");
      lines[lines.length - 1] += piece;
    }
    return lines.map(line => line.trim());
  };
  /* It breaks after a comma if that takes no more lines. Otherwise the lines get about one length,
     so that none is left with one character. */
  const wrapParagraph = (text, style, width) => {
    const pieces = splitWords(text), phrases = splitPhrases(text);
    let lines = fill(pieces, style, width);
    if (lines.length === 1) return lines;
    if (phrases.every(one => measure(one, style) <= width) && fill(phrases, style, width).length <= lines.length) {
      return fill(phrases, style, width);
    }
    const widest = Math.max(...pieces.map(one => measure(one, style)));
    for (let narrower = width - style.size; narrower >= widest; narrower -= style.size) {
      const even = fill(pieces, style, narrower);
      if (even.length > lines.length) break;
      lines = even;
    }
    return lines;
  };

  /* ---- the layout ---- */

  /* Wraps a text into at most `most` lines of this width, and returns it as a block for the layout.
   * The block may have an icon before it. */
  const makeBlock = (text, style, width, most) => {
    const indent = style.icon ? Math.round(style.size * 1.65) : 0;
    const lines = text.split("\n").filter(Boolean).flatMap(one => wrapParagraph(one, style, width - indent));
    const isCut = lines.length > most;
    if (isCut) {
      lines.length = most;
      const pieces = splitWords(lines[most - 1]);
      while (pieces.length > 1 && measure(pieces.join("") + "…", style) > width - indent) pieces.pop();
      lines[most - 1] = pieces.join("") + "…";
    }
    const leading = Math.round(style.size * (style.isBold ? 1.22 : 1.32));
    return {colour: INK, ...style, lines, indent, leading, isCut, height: lines.length * leading};
  };
  /* Returns the largest of these sizes at which the text fits in `most` lines, or else the
   * smallest. */
  const findSize = (text, sizes, width, most) =>
    sizes.find(size => !makeBlock(text, {size, isBold: true}, width, most).isCut) ?? sizes[sizes.length - 1];

  const chooseTitleSize = scale => {
    const title = words("title");
    const sizes = [112, 100, 88].map(size => size * scale);
    return sizes.find(size => measure(title, {size, isBold: true}) <= TEXT_WIDTH) ??
      findSize(title, [84, 72, 62].map(size => size * scale), TEXT_WIDTH, 2);
  };
  /* Returns the font size for the event's dates. A single date may take two lines, and several
   * dates get one line each. */
  const chooseWhenSize = (scale, width) => {
    const dates = words("when").split("\n").length;
    const sizes = [64, 56, 48, 44, 40].map(size => size * scale).filter((_, i) => dates <= 3 || i >= 3);
    return findSize(words("when"), sizes, width, dates === 1 && code ? 2 : dates);
  };

  /* Lays out the poster's text blocks from the top down, at the font `scale` and with the first
   * `minors` minor facts. A fact gets at most `most` lines. */
  const arrange = ({scale, minors, most}) => {
    const blocks = [];
    let y = 0;
    const add = (text, style, width, gap) => {
      if (!text) return;
      const block = makeBlock(text, style, width, style.icon ? most : Math.max(most, 3));
      blocks.push({...block, x: LEFT, y: y + gap});
      y += gap + block.height;
    };
    /* A short fact is placed beside the previous one, if there is room. */
    const addFact = (part, width) => {
      const style = {size: 40 * scale, icon: part}, last = blocks[blocks.length - 1];
      const x = last.x + last.indent + measure(last.lines[0], last) + 44 * scale;
      const block = makeBlock(part.textContent, style, width, 1);
      if (last.icon && last.lines.length === 1 && !block.isCut && x + block.indent + measure(block.lines[0], style) <= LEFT + width) {
        blocks.push({...block, x, y: last.y});
      } else {
        add(part.textContent, style, width, 12 * scale);
      }
    };
    add(words("title"), {size: chooseTitleSize(scale), isBold: true, colour: head}, TEXT_WIDTH, 0);
    if (most > 1) add(words("line"), {size: 40 * scale}, TEXT_WIDTH, 8);
    const top = y += 28 * scale, width = code ? TEXT_WIDTH - CODE_WIDTH - 20 : TEXT_WIDTH;
    add(words("when"), {size: chooseWhenSize(scale, width), isBold: true}, width, 0);
    y += 8 * scale;
    for (const part of [...parts("main"), ...parts("minor").slice(0, minors), ...parts("phone")]) addFact(part, width);
    const isShortened = minors < parts("minor").length || most === 1 || blocks.some(block => block.isCut);
    if (code) return {blocks, isShortened, codeY: Math.max(top, y - CODE_HEIGHT), height: Math.max(y, top + CODE_HEIGHT)};
    const band = {y: y + 28 * scale, height: 176 * scale};
    return {blocks, isShortened, band, height: band.y + band.height};
  };

  /* Returns a layout that fits the poster. The cover picture gives up room first, then the font
   * shrinks, and only then are facts left out. */
  const chooseLayout = () => {
    const attempts = [];
    for (let minors = parts("minor").length; minors >= 0; minors--) {
      for (const scale of [1, .92, .85, .78]) attempts.push({scale, minors, most: Infinity});
    }
    for (const most of [4, 3, 2, 1]) attempts.push({scale: .75, minors: 0, most});
    let layout;
    for (const attempt of attempts) {
      layout = arrange(attempt);
      if (ABOVE_TEXT + layout.height + BELOW_TEXT <= CARD.height - COVER_LEAST) break;
    }
    return layout;
  };

  /* ---- painting ---- */

  const trace = (pen, {x, y, width, height, radius}) => {
    pen.beginPath();
    pen.moveTo(x + radius, y);
    pen.arcTo(x + width, y, x + width, y + height, radius);
    pen.arcTo(x + width, y + height, x, y + height, radius);
    pen.arcTo(x, y + height, x, y, radius);
    pen.arcTo(x, y, x + width, y, radius);
    pen.closePath();
  };
  const paintBox = (pen, box, colour) => {
    trace(pen, box);
    pen.fillStyle = colour;
    pen.fill();
  };
  /* Paints the image centred in the box. `choose` is Math.max to fill the box, or Math.min to fit
   * the whole image into it. */
  const paintImage = (pen, image, box, choose) => {
    const scale = choose(box.width / image.naturalWidth, box.height / image.naturalHeight);
    const width = image.naturalWidth * scale, height = image.naturalHeight * scale;
    pen.save();
    trace(pen, box);
    pen.clip();
    pen.drawImage(image, box.x + (box.width - width) / 2, box.y + (box.height - height) / 2, width, height);
    pen.restore();
  };
  /* Paints one line of text, centred vertically on y, in a smaller font if it is wider than
   * `width`. */
  const write = (pen, text, style, x, y, width) => {
    const size = Math.min(style.size, Math.floor(style.size * width / measure(text, style)));
    pen.font = fontOf({...style, size});
    pen.fillStyle = style.colour;
    pen.textAlign = style.align ?? "left";
    pen.fillText(text, x, y + size * .37);
  };

  const paintHead = pen => {
    const logo = images.get("logo"), white = "#fff", address = words("address");
    const box = {x: 48, y: 38, width: logo ? Math.min(200, Math.max(76, 76 * logo.naturalWidth / logo.naturalHeight)) : 76, height: 76, radius: 18};
    paintBox(pen, box, white);
    if (logo) paintImage(pen, logo, box, Math.min);
    else pen.drawImage(images.get(parts("station")[0]), box.x + 11, box.y + 11, 54, 54);
    const invite = {size: 40, colour: "#ffebc0", align: "right"}, x = box.x + box.width + 20;
    const width = 1032 - measure(words("invite"), invite) - 32 - x;
    write(pen, words("invite"), invite, 1032, 76, 200);
    write(pen, words("station"), {size: 44, isBold: true, colour: white}, x, address ? 58 : 76, width);
    if (address) write(pen, address, {size: 28, colour: white}, x, 104, width);
  };

  const paintBlock = (pen, block) => {
    const side = block.size * 1.25;
    if (block.icon && images.has(block.icon)) pen.drawImage(images.get(block.icon), block.x, block.y + (block.leading - side) / 2, side, side);
    block.lines.forEach((line, i) =>
      write(pen, line, block, block.x + block.indent, block.y + (i + .5) * block.leading, TEXT_WIDTH));
  };

  /* Paints the QR code. Each module covers whole pixels, so that the code survives a chat app's
   * compression. */
  const paintCode = (pen, y) => {
    const box = {x: LEFT + TEXT_WIDTH - CODE_WIDTH, y, width: CODE_WIDTH, height: CODE_HEIGHT, radius: 24};
    paintBox(pen, box, "#fff");
    pen.strokeStyle = GOLD;
    pen.lineWidth = 3;
    pen.stroke();
    const modules = code.viewBox.baseVal.width, unit = Math.floor((CODE_WIDTH - 4) / modules);
    const margin = Math.round((CODE_WIDTH - unit * modules) / 2);
    pen.save();
    pen.translate(box.x + margin, Math.round(y) + margin);
    pen.scale(unit, unit);
    pen.fillStyle = "#000";
    pen.fill(new Path2D(code.lastElementChild.getAttribute("d")));
    pen.restore();
    write(pen, words("scan"), {size: 34, isBold: true, colour: INK, align: "center"}, box.x + CODE_WIDTH / 2, y + CODE_HEIGHT - 38, CODE_WIDTH - 32);
  };

  const paintBand = (pen, {y, height}) => {
    const disc = height * .62, middle = y + height / 2, x = LEFT + 32 + disc + 28, width = LEFT + TEXT_WIDTH - 28 - x;
    const line = words("call-line");
    paintBox(pen, {x: LEFT, y, width: TEXT_WIDTH, height, radius: 28}, GOLD);
    paintBox(pen, {x: LEFT + 32, y: middle - disc / 2, width: disc, height: disc, radius: disc / 2}, page);
    pen.drawImage(images.get(parts("call")[0]), LEFT + 32 + disc * .19, middle - disc * .31, disc * .62, disc * .62);
    write(pen, words("call"), {size: height * .32, isBold: true, colour: ON_GOLD}, x, line ? middle - height * .14 : middle, width);
    if (line) write(pen, line, {size: height * .21, colour: ON_GOLD}, x, middle + height * .2, width);
  };

  const paint = (layout, zoom) => {
    const canvas = Object.assign(document.createElement("canvas"), {width: WIDTH * zoom, height: HEIGHT * zoom});
    const pen = canvas.getContext("2d"), room = CARD.height - ABOVE_TEXT - layout.height - BELOW_TEXT;
    const cover = Math.round(Math.min(COVER_MOST, room));
    pen.scale(zoom, zoom);
    pen.imageSmoothingQuality = "high";
    pen.fillStyle = head;
    pen.fillRect(0, 0, WIDTH, HEIGHT);
    paintHead(pen);
    paintBox(pen, CARD, page);
    pen.clip();
    paintImage(pen, images.get("cover"), {...CARD, height: cover, radius: 0}, Math.max);
    pen.translate(0, Math.round(CARD.y + cover + ABOVE_TEXT + (room - cover) / 2));
    for (const block of layout.blocks) paintBlock(pen, block);
    if (code) paintCode(pen, layout.codeY);
    else paintBand(pen, layout.band);
    return canvas;
  };

  /* ---- the page ---- */

  const load = (key, address) => new Promise((resolve, reject) => {
    const image = Object.assign(new Image(), {onload: () => resolve(images.set(key, image)), onerror: reject});
    image.src = address;
  });
  const loadIcon = icon => {
    const copy = icon.cloneNode(true);
    for (const [name, value] of [["width", 192], ["height", 192], ["color", deep]]) copy.setAttribute(name, value);
    for (const shape of copy.querySelectorAll(".soft")) shape.setAttribute("fill", mid);
    return load(icon.parentNode, "data:image/svg+xml," + encodeURIComponent(new XMLSerializer().serializeToString(copy)));
  };

  /* Shows the save and copy buttons where they work. WeChat's browser saves no files, and only an
   * HTTPS page may copy a picture. */
  const offerButtons = file => {
    const save = document.getElementById("save-picture"), copy = document.getElementById("copy-picture");
    const name = words("title").replace(/[\\/:*?"<>|]/g, " ").trim() + ".png", href = URL.createObjectURL(file);
    save.hidden = /MicroMessenger/i.test(navigator.userAgent);
    save.onclick = () => Object.assign(document.createElement("a"), {href, download: name}).click();
    if (!copy) return;
    copy.hidden = !navigator.clipboard?.write;
    copy.onclick = () => navigator.clipboard.write([new ClipboardItem({[file.type]: file})])
      .then(() => copy.dataset.done, () => copy.dataset.failed).then(text => copy.textContent = text);
  };

  const show = () => {
    const layout = chooseLayout(), canvas = paint(layout, 1), shortened = document.getElementById("picture-shortened");
    const picture = Object.assign(new Image(WIDTH, HEIGHT), {src: canvas.toDataURL("image/png"), alt: figure.dataset.alt});
    figure.firstElementChild.replaceWith(picture);
    canvas.toBlob(offerButtons, "image/png");
    if (!shortened) return;
    /* Only the staff page has the notice about shortened text, and only that page needs a sharper
     * copy for printing. */
    shortened.hidden = !layout.isShortened;
    addEventListener("beforeprint", () => picture.before(paint(layout, 2)), {once: true});
  };

  /* If an image fails to load, the page keeps its sentence that asks the reader to reload. */
  Promise.all([
    load("cover", figure.dataset.cover),
    figure.dataset.logo && load("logo", figure.dataset.logo),
    ...[...figure.querySelectorAll(".i")].map(loadIcon),
  ]).then(show);
}
