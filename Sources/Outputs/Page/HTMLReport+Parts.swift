extension HTMLReport {
  /// The page's CSS, for light and dark mode, narrow and wide screens, and print.
  ///
  /// Colour is never the only cue: a wrongly listed instance is hatched, and a hidden one is a thin line. Print also
  /// shows the collapsed sections.
  static let style = """
    :root{color-scheme:light dark;--ink:#1c2430;--dim:#566070;--page:#fff;--line:#d9dee5;--box:#f3f5f8;--link:#1c62b5;
    --on:#2f7ed8;--off:#c3cad3;--wrong:#d9480f;--ill:#f0b35b;--red:#b42318;--amber:#8f5600;--green:#17713a}
    @media screen and (prefers-color-scheme:dark){:root{--ink:#e6e9ee;--dim:#a3adba;--page:#14181e;--line:#2f3742;--box:#1e252e;--link:#7fb5f5;
    --on:#4c94e8;--off:#4a5461;--wrong:#ff7a2f;--ill:#a8701f;--red:#ff8f84;--amber:#f2bd5c;--green:#68d391}}
    header,.faint{--tone:var(--dim)}.critical,.trouble{--tone:var(--red)}.warning{--tone:var(--amber)}
    .notice{--tone:var(--link)}.shown{--tone:var(--green)}
    body{font:15px/1.5 system-ui,"Noto Sans CJK SC",sans-serif;color:var(--ink);background:var(--page);
    max-width:1180px;margin:0 auto;padding:16px;overflow-wrap:anywhere}
    html{scroll-padding-top:60px}[hidden]{display:none!important}p,ul,ol{margin:.5em 0}ul,ol{padding-left:1.3em}li{margin:.25em 0}
    a{color:var(--link)}:focus-visible{outline:3px solid var(--link);outline-offset:2px}li:target{outline:2px solid var(--link)}
    a[href^="#e"]{font-size:12px;white-space:nowrap}.dim{color:var(--dim);font-weight:400}.word{font:inherit}
    .typed,pre{font:13px/1.45 ui-monospace,monospace}
    pre{background:var(--box);color:var(--ink);padding:6px 10px;margin:.2em 0;white-space:pre-wrap;border-radius:5px}
    button{font:inherit;color:inherit;background:none;border:0;padding:0;cursor:pointer;text-align:left}
    header,.chip{background:var(--box);background:color-mix(in srgb,var(--tone) 13%,var(--page))}
    header{border-left:8px solid var(--tone);border-radius:8px;padding:8px 18px}header p{margin:.15em 0;font-size:14px}
    header ul{font-size:14px}
    h1{font-size:1.35em;line-height:1.25;margin:.1em 0 .3em;color:var(--tone)}
    header.critical h1::before{content:"● "}header.warning h1::before{content:"▲ "}header.shown h1::before{content:"✓ "}
    .figures{display:grid;grid-template-columns:repeat(auto-fit,minmax(150px,1fr));gap:10px;margin:10px 0 0}
    .figures div{display:flex;flex-direction:column-reverse;justify-content:flex-end;border:1px solid var(--line);border-radius:8px;padding:6px 14px}
    dt{font-size:13px;color:var(--dim)}dd{margin:0;font-size:1.5em;font-weight:600}
    .chip{color:var(--tone);font-size:13px;font-weight:600;padding:1px 8px;border-radius:1em;display:inline-block}
    #filter{position:sticky;top:0;background:var(--page);padding:10px 0;z-index:2}#none{margin-left:.6em}
    #filter input{font:inherit;width:24em;max-width:100%;box-sizing:border-box;padding:5px 10px;
    border:1px solid var(--dim);border-radius:6px;background:var(--page);color:var(--ink)}
    summary{cursor:pointer}h2{display:inline;font-size:1.12em}h3{font-size:1em;margin:1.2em 0 .3em}
    main>details>summary{padding:6px 0}main>details{border-top:1px solid var(--line)}main>details[open]{padding-bottom:6px}
    main>details:first-of-type{border:0}.part>summary{padding:3px 0}.part[open]>summary{font-weight:600}.part>:not(summary){margin-left:1.1em}
    .cited>summary,.words>summary,.more>summary{color:var(--dim);font-size:14px}
    article{border:1px solid var(--line);border-left:4px solid var(--tone);border-radius:8px;padding:4px 14px;margin-bottom:10px}
    article>.dim{font-size:13px}.item{font-size:14px;margin:.5em 0}.item>.word:first-child{font-weight:600}
    .command{display:flex;gap:8px;align-items:flex-start}.command pre{flex:1;min-width:0;word-break:break-all}
    .command button{margin-top:.2em;padding:4px 12px;border:1px solid var(--dim);border-radius:6px;white-space:nowrap;font-size:14px}
    .lines{list-style:none;padding:0;font-size:13px;font-weight:400;color:var(--dim)}
    .scroll{overflow-x:auto;margin:.3em 0 .6em}summary+.scroll{margin:0}table{border-collapse:collapse;font-size:14px;width:100%}
    th,td{text-align:left;vertical-align:top;padding:3px 12px 3px 0;border-bottom:1px solid var(--line)}tr:last-child td{border:0}
    th{white-space:nowrap;color:var(--dim)}td{overflow-wrap:break-word}td .chip{white-space:nowrap}td .lines,td .typed{overflow-wrap:anywhere}
    th button::after{content:" ↕"}[aria-sort=ascending] button::after{content:" ↑"}[aria-sort=descending] button::after{content:" ↓"}
    .picture{position:relative;display:grid;grid-template-columns:fit-content(35%) minmax(0,1fr);column-gap:10px;align-items:center;
    padding-top:20px;font-size:12px;line-height:17px}.nodes,.row{display:contents}
    .picture svg{width:100%;overflow:visible;position:relative}.picture svg svg{width:auto}
    .picture .axis{position:absolute;grid-column:2;top:0;height:100%}.axis line{stroke:var(--line)}text{fill:var(--dim)}
    .picture>span,.picture div>span{white-space:nowrap;overflow:hidden;text-overflow:ellipsis}
    .name{grid-column:1/-1;margin:6px 0 0;font-size:13px;font-weight:600;position:relative}
    .said{paint-order:stroke;stroke:var(--page);stroke-width:4px;stroke-linejoin:round}
    rect.shown{fill:var(--on)}rect.trouble{fill:var(--wrong)}.hidden{fill:var(--off)}.wrong{fill:url(#wrong)}.missing{fill:var(--page);stroke:var(--wrong)}.disturbed{fill:url(#ill)}
    .stall{fill:var(--red)}.collection{fill:var(--ink)}.restart{fill:var(--green)}
    .unknown{fill:none;stroke:var(--dim);stroke-dasharray:2 3}.defs{position:absolute;width:0;height:0}
    .mark{fill:var(--ink);stroke:var(--page);stroke-width:.6}.failed{fill:none;stroke:var(--ink);stroke-width:2}
    .key{display:flex;flex-wrap:wrap;gap:2px 18px;font-size:13px}.key svg{width:24px;height:12px;vertical-align:-1px;margin-right:6px}
    .told{font-size:14px}nav{display:none}
    @media screen and (min-width:1100px){body{display:grid;grid-template-columns:minmax(0,1fr) 210px;gap:24px;align-items:start}
    #filter{position:fixed;top:16px;right:max(16px,50% - 590px);width:210px;padding:0;font-size:12px}#filter input{padding:5px}
    nav{display:grid;gap:7px;position:sticky;top:66px;margin-top:50px;font-size:13px}nav a{color:var(--dim);text-decoration:none}nav a:hover{color:var(--link)}}
    @media screen and (max-width:640px){body{padding:8px;font-size:14px;line-height:1.35}h2{font-size:1.05em}header{padding:8px 12px}h1{font-size:1.3em}article{padding:2px 10px}
    pre{font-size:12px}.axis text:nth-of-type(even),.said.wide{display:none}table,thead,tbody{display:block}
    tr{display:flex;flex-wrap:wrap;gap:0 12px;padding:5px 0;border-bottom:1px solid var(--line)}
    th,td{border:0;padding:0;min-width:0}td:empty,th:not(:has(button)){display:none}
    td+td::before{content:attr(data-of) " ";color:var(--dim);font-size:12px}td:first-child{font-weight:600}}
    @media print{body{max-width:none;padding:0;font-size:12px}#filter,.command button,th button::after,.words,.cited:not([open]){display:none}
    details::details-content{content-visibility:visible}.scroll{overflow:visible}article,tr,.picture{break-inside:avoid}summary{break-after:avoid}
    a{color:inherit;text-decoration:none}*{print-color-adjust:exact;-webkit-print-color-adjust:exact}}

    """

  /// The page's script, which copies, sorts, filters and expands cited lines, and treats all content as text.
  ///
  /// A page that is kept up to date reloads itself, but not while text is selected or a line is open in place. It keeps the filter,
  /// and which sections are open.
  static let script = """
    (function(){'use strict';
    const all=(what,where)=>[...(where||document).querySelectorAll(what)],field=document.getElementById('about'),says=document.body.dataset;
    const button=(text,act)=>Object.assign(document.createElement('button'),{type:'button',textContent:text,onclick:act});
    for(const box of all('.command')){
    const pre=box.firstChild,copy=button(says.copy,async()=>{
    try{await navigator.clipboard.writeText(pre.textContent)}
    catch(e){getSelection().selectAllChildren(pre);if(!document.execCommand('copy'))return}
    copy.textContent=says.copied;setTimeout(()=>copy.textContent=says.copy,1500)});
    box.append(copy)}
    const order=new Intl.Collator('en',{numeric:true}).compare;
    for(const head of all('th')){
    const body=head.closest('table').tBodies[0],key=row=>row.cells[head.cellIndex].textContent;
    if(body.rows.length>1&&head.textContent)head.replaceChildren(button(head.textContent,()=>{
    const way=head.getAttribute('aria-sort')==='ascending'?-1:1;
    for(const other of head.parentNode.cells)other.removeAttribute('aria-sort');
    head.setAttribute('aria-sort',way>0?'ascending':'descending');
    body.append(...[...body.rows].sort((a,b)=>way*order(key(a),key(b))))}))}
    document.addEventListener('click',event=>{
    const link=event.target.closest('a[href^="#"]'),target=link&&document.getElementById(link.hash.slice(1));
    if(!target)return;
    if(link.closest('nav')){target.open=true;return}
    event.preventDefault();
    if(link.line){link.line.remove();link.line=null}else{
    link.line=Object.assign(document.createElement('div'),{className:'lines'});
    link.line.append(...target.cloneNode(true).childNodes);link.closest('li,td,p').append(link.line)}
    link.setAttribute('aria-expanded',!!link.line)});
    const things=all('article,.row,.told>li,main>details>ul:not(.lines)>li,main>details>.scroll tbody tr,main>details>.part,main>details>.command');
    const texts=things.map(one=>one.textContent.toLowerCase());
    function choose(){
    const word=field.value.trim().toLowerCase(),has=one=>one.textContent.toLowerCase().includes(word);
    things.forEach((one,i)=>one.hidden=!texts[i].includes(word));
    for(const card of all('article')){
    const items=all('.item',card),isNamed=items.some(has);
    for(const item of items)item.hidden=isNamed&&!has(item);
    for(const more of all('.more',card))more.open=isNamed&&word!==''}
    for(const more of all('.rows'))more.open=word!==''&&all('.row',more).some(has);
    for(const section of all('main>details')){
    const own=things.filter(one=>section.contains(one));
    section.hidden=own.length>0&&own.every(one=>one.hidden)}
    document.getElementById('none').hidden=!word||things.some(one=>!one.hidden)}
    field.parentNode.hidden=things.length<2;field.oninput=choose;
    if(!document.getElementById('kept'))return;
    const folds=all('details'),name=one=>one.firstChild.textContent;
    try{const [word,open]=JSON.parse(sessionStorage.getItem('seen'));field.value=word;choose();
    for(const one of folds)one.open=open[name(one)]??one.open}catch(e){}
    setInterval(()=>{
    if(document.hidden||String(getSelection())||document.querySelector('div.lines'))return;
    try{sessionStorage.setItem('seen',JSON.stringify([field.value,Object.fromEntries(folds.map(one=>[name(one),one.open]))]))}catch(e){}
    location.reload()},10000);
    })();

    """

  /// The SHA-256 hashes of `style` and `script` for the content security policy.
  ///
  /// A test checks that they are current.
  static let styleHash = "fUU1hB+eyQvLB3U41/JfrwlhITEbVzSYdzoqF1D2sec="
  static let scriptHash = "aZsS0I3JJEHIfhMY2+R7zfQSsx7HnqZA35BervVqDu4="
}
