"use strict";
// The page is readable without this script, which only copies commands and expands what is linked or printed.
(function(){
var all=function(s){return Array.prototype.slice.call(document.querySelectorAll(s))},live=document.getElementById("live");
all("button.copy").forEach(function(b){b.hidden=false;b.addEventListener("click",function(){
  var text=b.getAttribute("data-copy")||b.parentNode.querySelector("pre").textContent;
  var done=function(ok){b.textContent=ok?"Copied":"Press Ctrl+C";live.textContent=b.textContent;setTimeout(function(){b.textContent="Copy"},1500)};
  var old=function(){var a=document.createElement("textarea"),ok=false;a.value=text;document.body.appendChild(a);a.select();try{ok=document.execCommand("copy")}catch(e){}a.remove();b.focus();done(ok)};
  if(navigator.clipboard&&window.isSecureContext)navigator.clipboard.writeText(text).then(function(){done(true)},old);else old();
})});
var open=function(){
  var e=document.getElementById(decodeURIComponent(location.hash.slice(1)));if(!e)return;
  for(var p=e;p;p=p.parentElement)if(p.tagName==="DETAILS")p.open=true;
  var d=e.tagName==="LI"&&e.querySelector("details");if(d)d.open=true;
  e.scrollIntoView({block:"center"});
};
window.addEventListener("beforeprint",function(){all("details.procedure").forEach(function(d){d.open=true})});
window.addEventListener("hashchange",open);open();
})();
